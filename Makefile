# The tasks are implemented in src/tools/xtask. `make help` lists them.

PORT ?= 8080
MINUTES ?= 10
RUNS ?= 5
SEED ?= 1

ifeq ($(shell command -v cargo),)
XTASK = $(error Rust is not installed. Install it from https://rustup.rs)
else
XTASK = @cargo xtask
endif

.NOTPARALLEL:
.PHONY: help setup serve dev dist release check stills test test-experiments test-firefox test-hosts test-listings test-mutants test-postgres test-release ci unit browser corpus lint fmt doc fuzz bench bench-lab bench-pages clean

# These are run again after every edit.
dev stills: export CARGO_INCREMENTAL = 1

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

serve: ## build the book and serve it (PORT=8080; LAN=1 for other devices)
	$(XTASK) serve "$(PORT)" "$(LAN)"

test: ## run the quick suite: every crate, the content, and one journey per feature
	$(XTASK) test

dev: ## serve, and rebuild after every change (PORT=8080)
	$(XTASK) dev "$(PORT)"

dist: ## build the optimized static site in dist/ (SITE_ADDRESS=https://..., SITE_PDF=file)
	$(XTASK) dist

release: ## package the site as a zip, a PDF, and Anki cards in target/release-files/
	$(XTASK) release

check: ## validate content/
	$(XTASK) check

stills: ## render a lesson's steps and pauses to images (LESSON=quorum)
	$(XTASK) stills "$(LESSON)"

unit: ## run the native tests, including the slow ones (FILTER=name)
	$(XTASK) unit $(FILTER)

browser: ## run the browser journeys, or the browser tests that match FILTER=name
	$(XTASK) browser $(FILTER)

test-listings: ## run the tests of the Python listings in the chapters
	$(XTASK) test-listings

test-experiments: ## run the experiments on real etcd, PostgreSQL, and Redis servers
	$(XTASK) test-experiments

test-mutants: ## check that the coding exercises catch mutants of their solutions
	$(XTASK) test-mutants

test-firefox: ## check that the labs, search, and design grading work in Firefox
	$(XTASK) test-firefox

test-hosts: ## test the site on nginx, Python's http.server, and serve (ZIP=file)
	$(XTASK) test-hosts $(if $(ZIP),"$(ZIP)")

test-postgres: ## compare the isolation lab with a temporary PostgreSQL server (SEED=1)
	$(XTASK) test-postgres "$(SEED)"

corpus: ## run the tests that need third-party data (CORPUS=dir)
	$(XTASK) corpus $(if $(CORPUS),"$(CORPUS)")

test-release: ## build the release, and run every browser test on it
	$(XTASK) test-release

ci: test ## also run the lints, the slow tests, the experiments, and the host and Firefox tests (CORPUS=dir)
	$(XTASK) ci $(if $(CORPUS),"$(CORPUS)")

lint: ## check formatting, run Clippy, and check browser compatibility
	$(XTASK) lint

fmt: ## format the code
	$(XTASK) fmt

doc: ## build the API documentation in target/doc
	$(XTASK) doc

fuzz: ## fuzz the link and history parsers (MINUTES=10)
	$(XTASK) fuzz "$(MINUTES)"

bench: ## measure the simulations, the release and local sites, and the lab command
	$(XTASK) bench

bench-lab: ## measure only the lab command
	$(XTASK) bench-lab

bench-pages: ## compare page load times with mdBook and VitePress (RUNS=5, DIST=, ONLY=)
	$(XTASK) bench-pages "$(RUNS)" "$(DIST)" "$(ONLY)"

setup: ## install the build and test tools now instead of on first use
	$(XTASK) setup

clean: ## remove build output, but keep the installed tools
	rm -rf target dist
