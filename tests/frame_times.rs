//! Runs the benchmarks in a browser and compares them with the native results.
//!
//! Usage: `frame-times DRIVER BENCH SITE NATIVE SIMPY`. DRIVER is the ChromeDriver URL, BENCH and
//! SITE are the URLs of the benchmark page and the book, and NATIVE is a file with the native
//! benchmark's output. SIMPY is SimPy's requests per second on the baseline design.
//! Prints JSON to stdout and a table to stderr. `$CHROME` selects the browser.

use std::error::Error;
use std::time::Duration;

use fantoccini::{Client, ClientBuilder, Locator};
use hb_tests::devtools::DevTools;
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};

type BoxError = Box<dyn Error>;

/// The workbenches and figures to play, each with a long enough run. Unless its URL names a view, a
/// workbench shows its lab's scene.
const PLAYBACK_CASES: &[(&str, &str)] = &[
    ("clock-skew, lost update", "lab/clock-skew/#run=clock-skew;scenario=lost-update"),
    ("clock-skew, drift", "lab/clock-skew/#run=clock-skew;scenario=drift"),
    ("logical-clocks", "lab/logical-clocks/#run=logical-clocks"),
    ("quorum", "lab/quorum/#run=quorum;scenario=unlucky"),
    ("raft", "lab/raft/#run=raft"),
    ("raft, timeline", "lab/raft/#run=raft;view=timeline"),
    ("hash-ring", "lab/hash-ring/#run=hash-ring"),
    ("saga", "lab/saga/#run=saga"),
    ("two-phase-commit", "lab/two-phase-commit/#run=two-phase-commit"),
    ("gossip", "lab/gossip/#run=gossip"),
    ("load-balancer", "lab/load-balancer/#run=load-balancer"),
    ("retry-storm", "lab/retry-storm/#run=retry-storm"),
    ("a figure of logs", "chapter/consensus/#next-index"),
    ("a figure of an election", "chapter/leader-election/#crash-the-winner"),
];

/// The selector for a figure's sliders. The first match is dragged.
const SLIDER: &str = ":not([hidden]) > [type=range]:not(.scrubber)";

/// The baseline for figures: a page with one slider and one sentence.
const BASELINE_PAGE: &str = "data:text/html,<div id=bare><p id=said></p><input type=range \
    oninput='said.textContent = `A read after ${value} ms returns an old value.`'></div>";

/// The number of frames for which a slider is dragged back and forth.
const DRAG_FRAMES: u32 = 24;

/// The chapters whose figures are dragged: the clocks and quorums, and two with service labs.
const CHAPTERS: [&str; 4] = ["time-and-clocks", "replication", "resilience-patterns", "caching"];
/// The most figures to drag in each.
const FIGURES_PER_CHAPTER: usize = 3;
const WORKBENCHES: [&str; 4] = ["quorum", "hash-ring", "retry-storm", "cache"];

/// The exercises to time, each with the number of a stage.
const EXERCISES: [(&str, u8); 2] = [("broadcast", 2), ("raft", 4)];

#[expect(clippy::print_stdout, reason = "the report is written to stdout")]
#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), BoxError> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [driver, bench, site, native, simpy] = args.as_slice() else {
        return Err("usage: frame-times DRIVER BENCH SITE NATIVE SIMPY".into());
    };
    let native = parse_json_lines(&std::fs::read_to_string(native)?)?;
    let simpy: f64 = simpy.parse()?;
    let client = connect(driver).await?;
    let wasm = run_wasm_benchmarks(&client, bench).await?;
    // Each section is printed as soon as it's measured, so that a later timeout doesn't lose it.
    print_table(&native, &wasm)?;
    print_simpy_ratios(simpy, &native, &wasm);

    let mut frames = Vec::new();
    let mut skipped = Vec::new();
    for (lab, page) in PLAYBACK_CASES {
        for slowdown in [1, 4] {
            let url = format!("{site}{page}");
            let Some(line) = measure_playback(&client, &url, lab, slowdown).await? else {
                skipped.push(format!("playing {lab}: no play button"));
                break;
            };
            print_playback_row(&line);
            frames.push(line);
        }
    }
    client.goto(BASELINE_PAGE).await?;
    let baseline = measure_drag(&client, "bare").await?;

    let drags = measure_figure_drags(&client, site).await?;

    let workbenches = measure_workbench_drags(&client, site, &mut skipped).await?;
    let mut exercises = Vec::new();
    for (exercise, stage) in EXERCISES {
        exercises.push(measure_exercise(&client, site, exercise, stage).await?);
    }
    client.close().await?;
    for case in &skipped {
        eprintln!("skipped {case}");
    }
    let report = json!({
        "native": native, "wasm": wasm, "frames": frames, "simpy_per_second": simpy,
        "baseline": baseline, "figures": drags, "workbenches": workbenches, "exercises": exercises, "skipped": skipped,
    });
    println!("{}", serde_json::to_string_pretty(&report)?);
    Ok(())
}

fn parse_json_lines(text: &str) -> Result<Vec<Value>, serde_json::Error> {
    text.lines().map(serde_json::from_str).collect()
}

async fn connect(driver: &str) -> Result<Client, BoxError> {
    let mut args = vec![
        "--headless",
        "--disable-gpu",
        "--no-first-run",
        "--disable-quic",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        // Match phones and most laptops. At a scale factor of 1, Chromium animates more by itself
        // than it does for readers.
        "--force-device-scale-factor=2",
    ];
    args.extend(hb_tests::sandbox_flag());

    let mut options = json!({"goog:chromeOptions": {"args": args}});
    if let Ok(chrome) = std::env::var("CHROME") {
        options["goog:chromeOptions"]["binary"] = json!(chrome);
    }

    let client = ClientBuilder::new(HttpConnector::new())
        .capabilities(options.as_object().cloned().unwrap_or_default())
        .connect(driver)
        .await?;

    client.set_window_size(1440, 1000).await?;
    let timeouts = fantoccini::wd::TimeoutConfiguration::new(
        Some(Duration::from_secs(300)),
        Some(Duration::from_secs(300)),
        Some(Duration::ZERO),
    );
    client.update_timeouts(timeouts).await?;
    Ok(client)
}

async fn load_page(client: &Client, url: &str) -> Result<(), BoxError> {
    // Changing only the fragment wouldn't reload the page.
    client.goto("about:blank").await?;
    client.goto(url).await?;
    wait_for(client, "html[data-ready]").await
}

async fn wait_for(client: &Client, selector: &str) -> Result<(), BoxError> {
    let wait = client.wait().at_most(Duration::from_secs(60));
    wait.for_element(Locator::Css(selector)).await?;
    Ok(())
}

/// Runs every benchmark case at every size.
async fn run_wasm_benchmarks(client: &Client, url: &str) -> Result<Vec<Value>, BoxError> {
    load_page(client, url).await?;
    let mut results = Vec::new();
    for case in 0.. {
        for size in 0.. {
            let script = "return window.measure(arguments[0], arguments[1]) ?? null;";
            match client.execute(script, vec![json!(case), json!(size)]).await? {
                Value::String(line) => results.push(serde_json::from_str(&line)?),
                _ if size == 0 => return Ok(results),
                _ => break,
            }
        }
    }
    Ok(results)
}

async fn devtools(client: &Client, devtools: &str, params: Value) -> Result<Value, BoxError> {
    let command = DevTools { command: devtools.to_owned(), params };
    Ok(client.issue_cmd(command).await?)
}

async fn throttle_cpu(client: &Client, factor: u32) -> Result<Value, BoxError> {
    let rate = json!({ "rate": factor });
    devtools(client, "Emulation.setCPUThrottlingRate", rate).await
}

/// Returns the main thread's total task time and script time, in seconds.
async fn main_thread_time(client: &Client) -> Result<(f64, f64), BoxError> {
    let metrics = devtools(client, "Performance.getMetrics", json!({})).await?;
    let metric_value = |name: &str| {
        let list = metrics["metrics"].as_array().into_iter().flatten();
        list.filter(|metric| metric["name"] == name)
            .find_map(|metric| metric["value"].as_f64())
            .ok_or_else(|| format!("the browser doesn't report {name}"))
    };
    Ok((metric_value("TaskDuration")?, metric_value("ScriptDuration")?))
}

/// Measures the mean main-thread time per frame while a lab plays for three seconds or until it
/// stops.
///
/// Frames are assumed to last 1/60 s. Counting them with `requestAnimationFrame` would add
/// main-thread work to every frame, and most frames need none.
async fn measure_playback(
    client: &Client,
    url: &str,
    lab: &str,
    slowdown: u32,
) -> Result<Option<Value>, BoxError> {
    load_page(client, url).await?;
    let (_, fragment) = url.split_once('#').unwrap_or_default();
    let lab_selector = if fragment.starts_with("run=") {
        ".lab-mount[data-ready]".to_owned()
    } else {
        format!("#{fragment} > [data-ready]")
    };
    wait_for(client, &lab_selector).await?;

    let play = format!("{lab_selector} [data-command=play]");
    if client.find_all(Locator::Css(&play)).await?.is_empty() {
        return Ok(None);
    }

    devtools(client, "Performance.enable", json!({})).await?;
    throttle_cpu(client, slowdown).await?;
    let start = "document.querySelector(arguments[0]).scrollIntoView({block: 'end'});
        const scrubber = document.querySelector(arguments[1]);
        scrubber.value = 0;
        scrubber.dispatchEvent(new Event('input', { bubbles: true }));
        document.querySelector(arguments[0]).click();";
    let scrubber = format!("{lab_selector} .scrubber");
    client.execute(start, vec![json!(play), json!(scrubber)]).await?;

    let before = main_thread_time(client).await?;
    let wait = "const [play, done] = [document.querySelector(arguments[0]), arguments[1]];
        const since = performance.now();
        const end = () => done(performance.now() - since);
        setTimeout(end, 3000);
        new MutationObserver(end).observe(play, { characterData: true, subtree: true });";
    let played_ms = client.execute_async(wait, vec![json!(play)]).await?;
    let after = main_thread_time(client).await?;
    throttle_cpu(client, 1).await?;

    let frames = (played_ms.as_f64().unwrap_or_default() * 0.06).max(1.0);
    Ok(Some(json!({
        "lab": lab,
        "slowed": slowdown,
        "frames": frames.round(),
        "task_ms": (after.0 - before.0) * 1_000.0 / frames,
        "script_ms": (after.1 - before.1) * 1_000.0 / frames,
    })))
}

/// Measures a sample of the figures that have a slider, in a phone-sized viewport. Returns the slowest first.
async fn measure_figure_drags(client: &Client, site: &str) -> Result<Vec<Value>, BoxError> {
    let phone = json!({ "width": 360, "height": 740, "deviceScaleFactor": 2, "mobile": true });
    devtools(client, "Emulation.setDeviceMetricsOverride", phone).await?;
    let figures = format!(".inline-lab-frame:has({SLIDER})");
    let mut drags = Vec::new();
    for chapter in CHAPTERS.map(|slug| format!("{site}chapter/{slug}/")) {
        load_page(client, &chapter).await?;
        for figure in
            query_property(client, &figures, "id").await?.into_iter().take(FIGURES_PER_CHAPTER)
        {
            load_page(client, &format!("{chapter}#{figure}")).await?;
            wait_for(client, &format!("#{figure} > [data-ready]")).await?;
            drags.push(measure_drag(client, &figure).await?);
        }
    }
    Ok(slowest_first(drags))
}

/// Like [`measure_figure_drags`], but for the workbenches with a slider next to its visualization.
async fn measure_workbench_drags(
    client: &Client,
    site: &str,
    skipped: &mut Vec<String>,
) -> Result<Vec<Value>, BoxError> {
    let with_slider = format!(".workbench:has(.lab-key-controls {SLIDER})");
    let mut drags = Vec::new();
    for lab in WORKBENCHES {
        load_page(client, &format!("{site}lab/{lab}/")).await?;
        wait_for(client, ".lab-mount[data-ready]").await?;
        let workbenches = query_property(client, &with_slider, "id").await?;
        if workbenches.is_empty() {
            skipped.push(format!("dragging {lab}: no slider next to the visualization"));
        }
        for workbench in workbenches {
            drags.push(measure_drag(client, &workbench).await?);
        }
    }
    Ok(slowest_first(drags))
}

fn slowest_first(mut drags: Vec<Value>) -> Vec<Value> {
    let cost = |line: &Value| line["slowed_task_ms"].as_f64().unwrap_or_default();
    drags.sort_by(|a, b| cost(b).total_cmp(&cost(a)));
    drags
}

/// Returns `property` of every element that matches `selector`.
async fn query_property(
    client: &Client,
    selector: &str,
    property: &str,
) -> Result<Vec<String>, BoxError> {
    let script =
        "return [...document.querySelectorAll(arguments[0])].map(one => one[arguments[1]]);";
    let values = client.execute(script, vec![json!(selector), json!(property)]);
    Ok(serde_json::from_value(values.await?)?)
}

/// Measures the mean main-thread time per frame while an element's first slider moves on every
/// frame.
async fn measure_drag(client: &Client, figure: &str) -> Result<Value, BoxError> {
    let script = include_str!("browser/scripts/drag_slider.js");
    let slider = format!("#{figure} :is({SLIDER})");
    let drag = || client.execute_async(script, vec![json!(slider), json!(DRAG_FRAMES)]);

    // Warm up, since the page is still being laid out and cached at first.
    drag().await?;

    devtools(client, "Performance.enable", json!({})).await?;
    let mut line = json!({ "figure": figure });
    for (name, slowdown) in [("task_ms", 1), ("slowed_task_ms", 4)] {
        throttle_cpu(client, slowdown).await?;
        let before = main_thread_time(client).await?;
        drag().await?;
        line[name] = json!(
            (main_thread_time(client).await?.0 - before.0) * 1_000.0 / f64::from(DRAG_FRAMES)
        );
    }
    throttle_cpu(client, 1).await?;

    print_drag_row(&line);
    Ok(line)
}

fn print_drag_row(line: &Value) {
    eprintln!(
        "dragging {}: {:.1} ms main-thread time per frame, {:.1} ms with 4× CPU throttling",
        line["figure"].as_str().unwrap_or_default(),
        line["task_ms"].as_f64().unwrap_or_default(),
        line["slowed_task_ms"].as_f64().unwrap_or_default()
    );
}

/// Measures the time from selecting “Run tests” to the verdict, for a stage's starter and for its solution.
async fn measure_exercise(
    client: &Client,
    site: &str,
    exercise: &str,
    stage: u8,
) -> Result<Value, BoxError> {
    load_page(client, &format!("{site}code/{exercise}/")).await?;
    wait_for(client, "code-editor").await?;

    let script = include_str!("browser/scripts/time_exercise_run.js");
    let run = async |button: String| -> Result<(f64, String), BoxError> {
        Ok(serde_json::from_value(client.execute_async(script, vec![json!(button)]).await?)?)
    };

    let (failure_ms, _) = run(format!("[data-stage='{stage}']")).await?;
    let (pass_ms, verdict) = run("[data-command=solution]".to_owned()).await?;

    let runs = verdict
        .split_once(" runs.")
        .and_then(|(start, _)| start.rsplit(' ').next()?.parse::<f64>().ok());
    let per_second =
        runs.ok_or(format!("{exercise}'s solution failed: {verdict}"))? * 1_000.0 / pass_ms;

    eprintln!(
        "exercise {exercise}, stage {stage}: {per_second:.0} runs per second, \
         and {failure_ms:.0} ms until the starter's shrunk failure"
    );
    Ok(json!({
        "exercise": exercise,
        "stage": stage,
        "runs_per_second": per_second,
        "pass_ms": pass_ms,
        "failure_ms": failure_ms,
    }))
}

fn print_simpy_ratios(simpy: f64, native: &[Value], wasm: &[Value]) {
    for (target, lines) in [("native", native), ("wasm", wasm)] {
        for line in lines.iter().filter(|line| line["of"] == "requests") {
            let ratio = line["per_second"].as_f64().unwrap_or_default() / simpy;
            eprintln!(
                "service simulator, {target}, {} requests: {ratio:.0} times SimPy's {simpy:.0} \
                 per second",
                line["count"]
            );
        }
    }
}

fn print_table(native: &[Value], wasm: &[Value]) -> Result<(), BoxError> {
    eprintln!("{:<72} {:>10} {:>14} {:>14}", "", "size", "native /s", "wasm /s");
    for line in native {
        let same_case =
            |other: &&Value| other["case"] == line["case"] && other["size"] == line["size"];
        let speed = |line: &Value| line["per_second"].as_f64().unwrap_or_default();
        let name = line["case"].as_str().unwrap_or_default();
        let wasm_line =
            wasm.iter().find(same_case).ok_or_else(|| format!("{name}: no WebAssembly result"))?;
        let wasm_speed = speed(wasm_line);
        let size = line["size"].to_string();
        eprintln!("{name:<72} {size:>10} {:>14.0} {wasm_speed:>14.0}", speed(line));
        for (target, line) in [("native", line), ("wasm", wasm_line)] {
            for (name, value) in line.as_object().into_iter().flatten() {
                let known = ["case", "size", "of", "count", "milliseconds", "per_second"];
                if !known.contains(&name.as_str()) {
                    eprintln!("    {target}: {name} {value}");
                }
            }
        }
    }
    Ok(())
}

fn print_playback_row(line: &Value) {
    eprintln!(
        "playing {} with {}× CPU throttling: {:.2} ms main-thread time per frame, \
         including {:.2} ms of script",
        line["lab"].as_str().unwrap_or_default(),
        line["slowed"],
        line["task_ms"].as_f64().unwrap_or_default(),
        line["script_ms"].as_f64().unwrap_or_default()
    );
}
