//! The home page's first figure at each stop of its slider. `js/stand_in.js` shows these until the
//! lab's WebAssembly has arrived.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use hb_book::html;
use hb_components::player::figure_config::Figure;
use hb_lab_runtime::render;
use hb_sim::{Kind, Run, Scale, link};
use lol_html::html_content::ContentType;

use super::home::Tab;
use super::labs::RenderCache;

/// Returns the figure's HTML by the value of its slider's element.
///
/// # Errors
/// Returns an error unless the tab's first control is a slider with stops.
pub fn render(tab: &Tab, config: &Figure, cache: &RenderCache) -> Result<BTreeMap<String, String>> {
    let figure = tab.figure();
    let lab = hb_labs::lab(tab.lab).context("the home page shows an unknown lab")?;
    let opening = link::decode(lab, &figure.run).run;

    let no_stops = "the home page's first control must be a slider with stops and an inline range";
    let id = config.controls.first().context(no_stops)?;
    let parameter = lab.parameter(id).context(no_stops)?;
    let inline = lab.inline_overrides.iter().find(|entry| entry.parameter == id);
    let (min, max) = inline.context(no_stops)?.range;
    let Kind::Number { scale: Scale::Stops(stops), .. } = parameter.kind else {
        anyhow::bail!(no_stops);
    };

    let mut pictures = BTreeMap::new();
    for &value in stops.iter().filter(|value| (min..=max).contains(value)) {
        let run = opening.with_effective(parameter, value);
        let link = link::encode(&run);
        let picture = cache.get_or_render(format!("home stop {link}"), || {
            let caption = figure.caption.as_str();
            let html = render::figure_html(tab.lab, &link, config.clone(), "", caption);
            Ok(as_picture(&html, tab, &run))
        })?;

        let position =
            html::attributes(&picture, "[type=range]", "value").pop().context(no_stops)?;
        pictures.insert(position, picture);
    }
    Ok(pictures)
}

/// Removes what only the live figure needs, and adds the message that it has after a change.
fn as_picture(figure: &str, tab: &Tab, run: &Run) -> String {
    let picture = html::strip_ids(&html::remove(figure, ".scene-target, .parameter-help"));
    let goal = tab.goal();
    if !goal.is_met((run.lab.engine.history)(run).as_ref()) {
        return picture;
    }

    let message = maud::html! { strong { (goal.say) } }.into_string();
    html::edit(&picture, ".figure-goal", |status| {
        status.set_inner_content(&message, ContentType::Html);
        Ok(())
    })
}
