//! More nodes than can be read one by one.

use crate::steps::{axe, enter, place, says};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

/// How many nodes know the news.
fn infected(page: &Page) -> Result<u64> {
    let told = page.text(".large-cluster-counts")?;
    let count = told.split(' ').zip(told.split(' ').skip(1)).find(|(_, role)| role.starts_with("infected"));
    Ok(count.map_or(0, |(count, _)| count.parse().unwrap_or(0)))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_thousand_nodes_hear_the_news_and_a_cut_parts_them() {
    Visit::wide().manual_clock().run("large-cluster", "#gossip/thousand", |page| {
        page.wait_for(".large-cluster-dots")?;
        assert_eq!(page.text(".large-cluster-counts")?, "1 infected, 999 susceptible; 0 messages in flight");
        page.key("Space")?;
        page.advance_until(
            "return /(\\d+) infected/.exec(document.querySelector('.large-cluster-counts').textContent)?.[1] > 100",
        )?;
        page.key("Space")?;
        let before = infected(page)?;
        assert!((100..1_000).contains(&before), "{before}");
        axe(page)?;
        // A dot is a node like any other.
        enter(page, "#large-cluster-node", "500")?;
        page.wait_until("return document.querySelector('.inspected h2')?.textContent.startsWith('g500')")?;
        assert!(page.text(".inspected")?.contains("What it knows"));
        assert!(page.text(".toolbar")?.contains("Crash"));
        page.eval("[...document.querySelectorAll('.large-cluster-legend button')].pop().click()")?;
        says(page, ".large-cluster-legend", "Heal the partition")?;
        let way = page.eval("return [...document.querySelectorAll('.stage-svg .large-cluster-dots')].map((dots) => dots.getAttribute('d')).join('')")?;
        let way = way.as_str().context("a path")?;
        let middle = place(page, ".stage-svg")?[2] / 2.0;
        let across = way.split('M').filter_map(|dot| dot.split(' ').next()?.parse().ok());
        assert!(
            !across.into_iter().any(|x: f64| (x - middle).abs() < 5.0),
            "nobody stands between the halves"
        );
        Ok(())
    });
}
