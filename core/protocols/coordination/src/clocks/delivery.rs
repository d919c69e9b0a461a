//! The true order in which posts were read, and what each post depends on.

use super::state::Disk;
use playground_engine::id::NodeId;

/// Limit on the posts remembered for each reader, and on the posts whose dependencies are remembered.
const POSTS_MAX: usize = 48;

/// A post's author, and the post's sequence number among that author's posts.
type Post = (NodeId, u32);

/// The posts that processes have read.
#[derive(Debug, Clone, Default, Hash)]
pub(super) struct Delivery {
    /// Posts read, in their order: reader, author and number. The last post that a reader has of each author always stays.
    read: Vec<(NodeId, NodeId, u32)>,
    /// Each post with its dependencies: the posts that its author had read before posting it.
    before: Vec<(Post, Vec<Post>)>,
    /// A post that was read too early: its reader, its author, and the author of the post that should have come first.
    pub(super) early: Option<(NodeId, NodeId, NodeId)>,
}

impl Delivery {
    fn read_by(&self, reader: NodeId) -> impl Iterator<Item = Post> {
        self.read.iter().filter(move |(by, ..)| *by == reader).map(|(_, author, number)| (*author, *number))
    }

    /// Whether a process has read this post, or a later one of the same author.
    fn has_read(&self, reader: NodeId, (author, number): Post) -> bool {
        self.read_by(reader).any(|(of, read)| of == author && read >= number)
    }

    /// Records the posts that `reader` has read or posted in a step. The dependencies of its own posts are recorded only if their
    /// numbers are unique.
    pub(super) fn observe(&mut self, disk: &Disk, reader: NodeId, has_unique_numbers: bool) {
        for &(author, number, _) in &disk.read {
            if self.has_read(reader, (author, number)) {
                continue;
            }
            if author == reader && has_unique_numbers {
                self.before.push(((author, number), self.read_by(reader).collect()));
                self.before.drain(..self.before.len().saturating_sub(POSTS_MAX));
            } else if let Some((_, before)) = self.before.iter().find(|(post, _)| *post == (author, number))
                && let Some((other, _)) =
                    before.iter().find(|post| post.0 != reader && !self.has_read(reader, **post))
            {
                self.early = Some((reader, author, *other));
            }
            self.read.push((reader, author, number));
            self.trim(reader);
        }
    }

    fn trim(&mut self, reader: NodeId) {
        let has_successor = |&(by, author, number): &(NodeId, NodeId, u32)| {
            by == reader && self.has_read(reader, (author, number + 1))
        };
        if self.read_by(reader).count() > POSTS_MAX
            && let Some(oldest) = self.read.iter().position(has_successor)
        {
            self.read.remove(oldest);
        }
    }

    /// Forgets what the disk of a process has lost, and the dependencies of its posts after the first `kept`.
    pub(super) fn rewind(&mut self, disk: &Disk, node: NodeId, kept: u32) {
        self.read.retain(|(reader, ..)| *reader != node);
        self.read.extend(disk.seen.iter().map(|(author, number)| (node, author, number)));
        self.before.retain(|((author, number), _)| *author != node || *number <= kept);
    }
}
