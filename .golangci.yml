version: "2"
run:
  timeout: 10m
linters:
  default: standard
  enable:
    - bodyclose
    - errname
    - errorlint
    - exhaustive
    - gocognit
    - gosec
    - lll
    - misspell
    - nilerr
    - noctx
    - predeclared
    - revive
    - rowserrcheck
    - sqlclosecheck
    - unconvert
    - unparam
    - usestdlibvars
  settings:
    exhaustive:
      default-signifies-exhaustive: true
    gocognit:
      min-complexity: 25
    lll:
      line-length: 120
    gosec:
      excludes:
        - G104 # errcheck has these
        - G115 # conversions are bounded where they stand
        - G301 # folders are made 0700
        - G304 # the operator names files
        - G404 # chance that decides nothing secret
    staticcheck:
      dot-import-whitelist: [gongdi/service/voting/votingtest]
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: context-as-argument
        - name: error-return
        - name: error-naming
        - name: receiver-naming
        - name: var-naming
          arguments: [[], [], [{skipPackageNameChecks: true}]]
  exclusions:
    presets: [std-error-handling]
    rules:
      - path: _test\.go|votingtest/
        linters: [errcheck, gosec, noctx, gocognit, bodyclose, revive, unparam, sqlclosecheck, lll]
      - source: '`\w+:".*"`' # Go cannot break a struct tag
        linters: [lll]
      - path: roster/layout\.go # versions of the linter score this function differently
        text: chooseOwners
        linters: [gocognit]
      - path: dbtest/
        linters: [errcheck, gosec, noctx]
formatters:
  enable: [gofmt]
