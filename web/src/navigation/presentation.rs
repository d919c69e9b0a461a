//! The address of a presentation: `?present&page=N`.

use super::location;

/// Writes the index of the presented page to the address bar. `None` removes the presentation from the address.
pub fn write_page(page: Option<usize>) {
    let query = location::query();
    let wanted = with_page(&query, page);
    if wanted.trim_start_matches('?') != query {
        location::replace_query(&wanted);
    }
}

/// Restores the result of an earlier [`location::query`].
pub fn restore_query(query: &str) {
    location::replace_query(&location::join_query([query]));
}

fn with_page(query: &str, page: Option<usize>) -> String {
    let own = page.map(|page| format!("present&page={}", page + 1));
    let is_kept = |pair: &&str| !matches!(pair.split('=').next(), Some("present" | "page" | "vote"));
    location::join_query(query.split('&').filter(is_kept).chain(own.as_deref()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_is_replaced_and_other_parameters_stay() {
        assert_eq!(with_page("page=7&theme=dark", Some(0)), "?theme=dark&present&page=1");
        assert_eq!(with_page("present&page=1", None), "");
    }
}
