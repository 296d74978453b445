# Shortcuts for everyday work; CONTRIBUTING.md describes them.

# Where `make dev` runs the server. The clients' development servers pass /api on to it.
LISTEN ?= 127.0.0.1:8080

GO = . .ci/flags && go

.PHONY: demo test quick dev dev-server dev-office dev-resident release

demo:
	$(GO) run . demo

test:
	$(GO) test ./...

quick:
	.ci/run quick

# The three jobs stay in the terminal's foreground, so Ctrl-C stops them all.
dev: clients/office/node_modules clients/resident/node_modules
	$(MAKE) -j3 dev-server dev-office dev-resident

dev-server:
	$(GO) run . demo --listen $(LISTEN)

dev-office:
	cd clients/office && GONGDI_API=http://$(LISTEN) npm run dev -- --port 5173 --clearScreen false </dev/null

dev-resident:
	cd clients/resident && GONGDI_API=http://$(LISTEN) npm run dev -- --port 5174 --clearScreen false </dev/null

clients/%/node_modules: clients/%/package-lock.json
	cd $(@D) && npm ci

release:
	deploy/release
