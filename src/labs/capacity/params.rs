//! The assumptions behind the five designs. The defaults come from chapter 24, which cites their
//! sources.

use hb_sim::{Choice, Parameter, Unit, inherit_groups};

/// The lab's parameters, in display order.
pub(super) const PARAMETERS: &[Parameter] = &inherit_groups([
    Parameter::choice("design", "Design", DESIGNS, 0)
        .group("All designs")
        .help("Each design has its own assumptions below."),
    Parameter::stops("users", "Users", Unit::Percent, 100)
        .with_stops(&[1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000])
        .help("Relative to the design’s baseline. All traffic and stored data scale with it."),
    Parameter::stops("peak", "Peak-to-average ratio", Unit::Count, 5)
        .with_stops(&[1, 2, 3, 5, 10, 20])
        .help("Multiplies rates, but not storage."),
    Parameter::stops("fleet", "Servers per zone", Unit::Count, 0)
        .with_stops(&[0, 1, 2, 3, 4, 5, 6, 8, 10, 20, 50, 100, 200, 300, 500, 1_000])
        .zero_label("none yet")
        .help("Servers provisioned in each of three zones. They handle the load in the first bar."),
    Parameter::stops("requests", "Requests per second", Unit::Count, 5_000)
        .with_stops(&[500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000])
        .group("Per machine")
        .help("For a web server or database. This is a rule of thumb, so measure your own."),
    Parameter::stops("operations", "Memory ops/s (thousands)", Unit::Count, 100)
        .with_stops(&[10, 20, 50, 100, 200, 500, 1_000])
        .help("In-memory feed inserts or location updates. A rule of thumb."),
    Parameter::stops("memory", "Memory (GB)", Unit::Count, 256)
        .with_stops(&[16, 32, 64, 128, 256, 512, 1_024])
        .help("Holds feeds and driver locations."),
    Parameter::stops("restore", "Max restore time (hours)", Unit::Count, 1)
        .with_stops(&[1, 2, 3, 4, 6, 8, 12, 24])
        .help("Restoring at 500 MB/s, a machine can hold 1.8 TB for each hour allowed."),
    Parameter::stops("line", "Bandwidth (Gb/s)", Unit::Count, 200)
        .with_stops(&[1, 10, 25, 100, 200, 400])
        .help("A Netflix video server reached 200 Gb/s in 2020, after years of tuning."),
    Parameter::stops("connections", "Open connections", Unit::Count, 2_277_845)
        .with_stops(&[10_000, 50_000, 100_000, 500_000, 1_000_000, 2_277_845])
        .help("The maximum is what a single WhatsApp server held in 2012."),
    Parameter::stops("clicks", "Clicks/day (millions)", Unit::Count, 360)
        .with_stops(&[1, 4, 10, 40, 100, 360, 400, 1_000, 4_000, 10_000, 40_000])
        .group("URL shortener")
        .only_with("design", &["shortener"])
        .help("Bitly handled 360 million in 2023."),
    Parameter::stops("links", "New links/day (millions)", Unit::Count, 7)
        .with_stops(&[1, 2, 5, 7, 10, 20, 50, 100, 200, 500, 1_000])
        .help("Bitly saw 6 to 7 million in 2023. Storage depends only on active links."),
    Parameter::stops("active", "Active links (billions)", Unit::Count, 40)
        .with_stops(&[1, 2, 5, 10, 20, 40, 100, 200, 500])
        .help("Bitly had 40 billion in 2023."),
    Parameter::stops("link-size", "Link size (bytes)", Unit::Count, 500)
        .with_stops(&[100, 200, 500, 1_000, 2_000])
        .help("An assumption. Used for both storage and the size of each redirect."),
    Parameter::stops("people", "Daily users (millions)", Unit::Count, 500)
        .with_stops(&[1, 10, 50, 100, 200, 500, 1_000, 2_000])
        .group("Instagram")
        .only_with("design", &["instagram"])
        .help("An assumption, like every number in this design."),
    Parameter::stops("posts", "Photos/day per 100 users", Unit::Count, 20)
        .with_stops(&[5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000])
        .help("At 20, each user posts one photo every five days."),
    Parameter::stops("opens", "Feed views per day", Unit::Count, 10)
        .with_stops(&[1, 2, 5, 10, 20, 50])
        .help("Per user."),
    Parameter::stops("follows", "Follows per user", Unit::Count, 200)
        .with_stops(&[20, 50, 100, 200, 500, 1_000])
        .help("This is also the average number of followers per user."),
    Parameter::stops("star", "Celebrity fans (millions)", Unit::Count, 100)
        .with_stops(&[1, 2, 3, 5, 10, 20, 50, 100, 200, 500])
        .help("With fan-out on write, a celebrity’s post must reach every follower’s feed within 30 s."),
    Parameter::stops("photo-size", "Photo size (kB)", Unit::Count, 2_000)
        .with_stops(&[200, 500, 1_000, 1_800, 2_000, 5_000])
        .help("Total across all resolutions."),
    Parameter::stops("messages", "Messages/day (billions)", Unit::Count, 100)
        .with_stops(&[1, 10, 20, 50, 100, 200, 500, 900])
        .group("WhatsApp")
        .only_with("design", &["whatsapp"])
        .help("WhatsApp delivered about 100 billion in 2020."),
    Parameter::stops("phones", "Phones (millions)", Unit::Count, 2_000)
        .with_stops(&[1, 10, 100, 500, 1_000, 2_000, 5_000])
        .help("All connected at the same time."),
    Parameter::stops("message-size", "Message size (bytes)", Unit::Count, 1_000)
        .with_stops(&[100, 200, 500, 1_000, 2_000, 10_000])
        .help("An assumption."),
    Parameter::stops("offline", "Offline recipients", Unit::Percent, 10)
        .with_stops(&[1, 2, 5, 10, 20, 50, 100])
        .help("Share of messages queued for an offline phone. The rest are delivered immediately."),
    Parameter::stops("wait", "Time queued (hours)", Unit::Count, 8)
        .with_stops(&[1, 2, 4, 8, 24, 72, 720])
        .help("Average wait for an undelivered message."),
    Parameter::stops("history", "Retention (days)", Unit::Count, 0)
        .with_stops(&[0, 1, 2, 7, 30, 90, 365])
        .zero_label("none")
        .help("How long messages are kept after delivery. With none, history lives only on the phones."),
    Parameter::stops("trips", "Trips/day (millions)", Unit::Count, 40)
        .with_stops(&[1, 2, 5, 10, 20, 40, 100, 200])
        .group("Uber")
        .only_with("design", &["uber"])
        .help("Uber reported more than 40 million at the end of 2025."),
    Parameter::stops("drivers", "Drivers (thousands)", Unit::Count, 2_000)
        .with_stops(&[1, 10, 100, 500, 1_000, 2_000, 5_000])
        .help("Drivers online at the same time. An assumption."),
    Parameter::stops("report", "Update interval (s)", Unit::Count, 4)
        .with_stops(&[1, 2, 4, 8, 15, 30, 60])
        .help("How often each phone reports its location."),
    Parameter::stops("position-size", "Location size (bytes)", Unit::Count, 100)
        .with_stops(&[20, 50, 100, 200, 500, 1_000])
        .help("Only each driver’s latest location is kept."),
    Parameter::stops("hours", "Hours watched (billions)", Unit::Count, 96)
        .with_stops(&[1, 10, 20, 50, 96, 200])
        .group("Netflix")
        .only_with("design", &["netflix"])
        .help("Per six months. Netflix members watched 96 billion hours in the second half of 2025."),
    Parameter::stops("quality", "Stream bitrate (Mb/s)", Unit::Count, 5)
        .with_stops(&[1, 2, 3, 5, 8, 15, 25])
        .help("Netflix recommends a 5 Mb/s connection for full HD."),
    Parameter::stops("save", "Save interval (s)", Unit::Count, 30)
        .with_stops(&[5, 10, 30, 60, 120, 300, 600])
        .help("How often playback progress is saved, and so how much a TV can lose in a crash."),
    Parameter::stops("film", "Session length (min)", Unit::Count, 40)
        .with_stops(&[5, 10, 20, 40, 60, 120])
        .help("Average viewing time per playback."),
]);

const DESIGNS: &[Choice] = &[
    Choice::new("shortener", "URL shortener").help("Read-heavy, with data kept for years."),
    Choice::new("instagram", "Instagram").help("Feeds built with fan-out on write or on read."),
    Choice::new("whatsapp", "WhatsApp").help("Messages stored until they’re delivered."),
    Choice::new("uber", "Uber").help("Many location updates, few trips."),
    Choice::new("netflix", "Netflix").help("Small control plane, huge data plane."),
];
