//! What is asked for, request by request.

use super::params::Workload;
use hb_theory::Random;

/// So many different books are asked for by popularity.
const POPULAR: u32 = 50;

/// The requests of that name in links.
pub fn requests(workload: Workload, seed: u64) -> Vec<u32> {
    match workload {
        Workload::Yesterday => [rounds(1..=9, 3), rounds(11..=15, 8)].concat(),
        Workload::Loop => rounds(1..=11, 7),
        Workload::Popular => {
            let popularity = Popularity::new(POPULAR, 1.0);
            let mut random = Random::from_seed(seed);
            (0..80).map(|_| popularity.draw(&mut random)).collect()
        }
        Workload::Shop => [
            rounds(101..=102, 3),
            rounds(103..=105, 1),
            rounds(101..=102, 2),
            rounds(106..=107, 3),
        ]
        .concat(),
        Workload::Anomaly => vec![1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5],
        Workload::Crawler => crawler(),
    }
}

/// Eight books in turn, and between them a crawler, three times, that reads ten pages which nobody else wants.
fn crawler() -> Vec<u32> {
    let mut requests = rounds(1..=8, 2);
    for first in [21, 31, 41] {
        requests.extend(first..first + 10);
        requests.extend(1..=8);
    }
    requests
}

fn rounds(books: std::ops::RangeInclusive<u32>, times: usize) -> Vec<u32> {
    vec![books.collect::<Vec<u32>>(); times].concat()
}

/// What a book is called: the products of the chapter's shop have names, all others are numbers.
pub fn name(book: u32) -> String {
    let name = match book {
        101 => "lamp",
        102 => "desk",
        103 => "bowl",
        104 => "rug",
        105 => "vase",
        106 => "sled",
        107 => "skates",
        _ => return book.to_string(),
    };
    name.to_owned()
}

/// Zipf's law: the book of rank r is asked for in proportion to 1/r^s.
#[derive(Clone, Debug)]
pub struct Popularity {
    /// For each rank the weight of it and of all before it.
    sums: Vec<f64>,
}

impl Popularity {
    /// So many books, and the exponent s.
    pub fn new(books: u32, exponent: f64) -> Self {
        let mut sum = 0.0;
        let sums = (1..=books).map(|rank| {
            sum += 1.0 / libm::pow(f64::from(rank), exponent);
            sum
        });
        Self {
            sums: sums.collect(),
        }
    }

    /// The rank of the next book that somebody asks for, from 1.
    pub fn draw(&self, random: &mut Random) -> u32 {
        let all = self.sums.last().copied().unwrap_or_default();
        let drawn = random.unit() * all;
        let before = self.sums.partition_point(|sum| *sum <= drawn);
        let last = self.sums.len().saturating_sub(1);
        u32::try_from(before.min(last)).map_or(1, |rank| rank + 1)
    }
}
