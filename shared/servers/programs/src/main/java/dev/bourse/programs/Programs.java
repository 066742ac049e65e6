package dev.bourse.programs;

/** The third-party programs that Bourse and its tests use. */
public final class Programs {
    /** The server {@code postgres}. The other programs of PostgreSQL, such as {@code initdb}, are in its folder. */
    public static final ExternalProgram POSTGRES = ExternalProgram.named(
                    "postgresql", "PostgreSQL 15 or newer", "postgres")
            .alsoIn(
                    "/usr/lib/postgresql/*/bin",
                    "/usr/pgsql-*/bin",
                    "/opt/homebrew/opt/postgresql*/bin",
                    "/usr/local/opt/postgresql*/bin",
                    "/Applications/Postgres.app/Contents/Versions/*/bin")
            .answering("\\(PostgreSQL\\) (1[5-9]|[2-9]\\d)", "--version")
            // The package postgresql is empty. It depends on the one version that this release of Debian has.
            .fromDebian("?and(?name(^postgresql-[0-9]+$),?reverse-depends(?exact-name(postgresql)))")
            .fromConda("postgresql")
            .fromHomebrew("postgresql@18");

    /** The server of Redis or Valkey. Before version 7, a client without the password could exhaust its memory. */
    public static final ExternalProgram REDIS = ExternalProgram.named(
                    "redis", "Redis or Valkey 7 or newer", "redis-server", "valkey-server")
            .answering(" v=([7-9]|\\d\\d)\\.", "--version")
            .fromDebian("redis-server", "redis-tools")
            .fromConda("valkey-server")
            .fromHomebrew("valkey");

    /** A browser for the tests of the page. The headless shell needs half the processor time of a whole Chromium. */
    public static final ExternalProgram CHROMIUM = ExternalProgram.named(
                    "chromium",
                    "Chromium",
                    "chromium-headless-shell",
                    "chromium",
                    "chromium-browser",
                    "google-chrome",
                    "Google Chrome")
            .alsoIn("/usr/lib/chromium", "/Applications/Google Chrome.app/Contents/MacOS")
            .fromDebian("chromium-headless-shell", "chromium-common", "fonts-dejavu-core")
            .fromHomebrew("--cask", "google-chrome");

    /** The tool of Prometheus that checks metrics and evaluates alerts. */
    public static final ExternalProgram PROMTOOL = ExternalProgram.named("promtool", "promtool", "promtool")
            .fromDebian("?or(?exact-name(promtool),?exact-name(prometheus))")
            .fromConda("prometheus")
            .fromHomebrew("prometheus");

    /** A Python that runs the examples of the documents and builds the client's wheel. Debian has no pyarrow. */
    public static final ExternalProgram PANDAS = ExternalProgram.named(
                    "pandas", "Python with pandas, pyarrow, gymnasium, pytest, pip and flit-core", "python3")
            .answering("", "-c", "import pandas, pyarrow, gymnasium, pytest, pip, flit_core")
            .fromConda("pandas", "pyarrow", "gymnasium", "pytest", "pip", "flit-core");

    /** A Python that runs a client made by OpenAPI Generator. Debian 12 has only the first version of pydantic. */
    public static final ExternalProgram PYDANTIC = ExternalProgram.named(
                    "pydantic", "Python with pydantic 2 and urllib3", "python3")
            .answering("", "-c", "import dateutil, urllib3; from pydantic import field_validator")
            .fromConda("pydantic", "urllib3", "python-dateutil");

    /** A Python with the libraries of Binance's clients. Debian's certifi has no file of its own. */
    public static final ExternalProgram CERTIFI = ExternalProgram.named(
                    "certifi", "Python with certifi, requests and aiohttp", "python3")
            .answering("certifi.cacert", "-c", "import aiohttp, certifi, requests; print(certifi.where())")
            .fromConda("certifi", "requests", "aiohttp");

    /** A Python with Alpaca's SDK. Only its Broker API needs sseclient-py, which some mirrors lack. */
    public static final ExternalProgram ALPACA = ExternalProgram.named(
                    "alpaca", "Python with alpaca-py 0.43.2", "python3")
            .answering("0\\.43\\.2", "-c", "import alpaca; print(alpaca.__version__)")
            .fromConda("python=3.12", "pandas", "pydantic", "requests", "msgpack-python", "websockets", "pytz")
            .withoutDependencies("alpaca-py=0.43.2");

    /** The machine's C++ compiler, set up to find QuickFIX, the engine of the second FIX client of the tests. */
    public static final ExternalProgram QUICKFIX = ExternalProgram.named("quickfix", "g++ with QuickFIX", "g++")
            .answering("", "-fsyntax-only", "-include", "quickfix/FixFieldNumbers.h", "-x", "c++", "/dev/null")
            // An unpacked compiler does not work, so the user has to install a missing one.
            .fromDebian("libquickfix-dev", "?and(?installed,?exact-name(g++))");

    /** The client of Kubernetes, which builds the overlays. */
    public static final ExternalProgram KUBECTL = ExternalProgram.named("kubectl", "kubectl", "kubectl")
            .answering("Kustomize Version: v([5-9]|\\d\\d)", "version", "--client")
            .fromConda("kubernetes-client")
            .fromHomebrew("kubernetes-cli");

    /** Docker Compose, which validates a compose file without an engine. */
    public static final ExternalProgram COMPOSE = ExternalProgram.named("compose", "Docker Compose", "docker-compose")
            .alsoIn("/usr/libexec/docker/cli-plugins")
            // Version 1, written in Python, prints "docker-compose" and so does not match.
            .answering("Docker Compose", "version")
            .fromConda("docker-compose")
            .fromHomebrew("docker-compose");

    /** The checker of GitHub's workflows. */
    public static final ExternalProgram ACTIONLINT = ExternalProgram.named("actionlint", "actionlint", "actionlint")
            .fromConda("actionlint")
            .fromHomebrew("actionlint");

    /** The filter for JSON that the tutorials use. */
    public static final ExternalProgram JQ = ExternalProgram.named("jq", "jq", "jq")
            .fromDebian("jq")
            .fromConda("jq")
            .fromHomebrew("jq");

    /** Computes the codes of a second factor, in place of a phone. */
    public static final ExternalProgram OATHTOOL = ExternalProgram.named("oathtool", "oathtool", "oathtool")
            .fromDebian("oathtool")
            .fromHomebrew("oath-toolkit");

    /** Comes with libfaketime, which gives a program another clock. */
    public static final ExternalProgram FAKETIME =
            ExternalProgram.named("faketime", "libfaketime", "faketime").fromDebian("faketime", "libfaketime");

    /** Runs a program in the files of an image, without a container engine. */
    public static final ExternalProgram BUBBLEWRAP = ExternalProgram.named("bubblewrap", "bubblewrap", "bwrap")
            .fromDebian("bubblewrap")
            .fromConda("bubblewrap");

    private Programs() {}
}
