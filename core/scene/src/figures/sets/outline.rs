//! The outline of a set whose members need not be neighbours.

/// Returns the SVG path of one shape around `spans`, which are ranges of x from left to right.
///
/// Each span reaches from `near` to `far` in y. Bridges from `near` to `bridge` join them, and pass by the nodes in between.
pub(super) fn outline(spans: &[(f64, f64)], [near, bridge, far]: [f64; 3], radius: f64) -> String {
    let (Some(first), Some(last)) = (spans.first(), spans.last()) else { return String::new() };
    let mut corners = vec![(first.0, near), (last.1, near)];
    for (index, (left, right)) in spans.iter().enumerate().rev() {
        corners.extend([(*right, far), (*left, far)]);
        if let Some((_, next)) = spans[..index].last() {
            corners.extend([(*left, bridge), (*next, bridge)]);
        }
    }
    let count = corners.len();
    let mut path = String::new();
    for (index, (x, y)) in corners.iter().copied().enumerate() {
        let neighbours = [corners[(index + count - 1) % count], corners[(index + 1) % count]];
        let distance = |(other_x, other_y): (f64, f64)| (other_x - x).hypot(other_y - y).max(1.0);
        let radius = neighbours.into_iter().fold(radius, |radius, other| radius.min(distance(other) / 2.0));
        let [from, to] = neighbours.map(|other| {
            let share = radius / distance(other);
            format!("{:.1} {:.1}", x + (other.0 - x) * share, y + (other.1 - y) * share)
        });
        path += &format!("{}{from}Q{x:.1} {y:.1} {to}", if index == 0 { 'M' } else { 'L' });
    }
    path + "Z"
}

#[cfg(test)]
mod tests {
    use super::outline;

    #[test]
    fn separate_spans_are_joined_by_a_bridge() {
        let corners = |spans: &[(f64, f64)]| outline(spans, [0.0, 8.0, 100.0], 10.0).matches('Q').count();
        assert_eq!(
            [corners(&[]), corners(&[(0.0, 50.0)]), corners(&[(0.0, 50.0), (100.0, 150.0)])],
            [0, 4, 8]
        );
    }
}
