package dev.bourse.standalone;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page in a real browser with the live market of {@code ./bourse run}. */
class LiveMarketIT {
    private static final Path PICTURES = Path.of("target", "screenshots");
    private static final Path AXE =
            Path.of(System.getProperty("bourse.root", "."), "webroot", "node_modules", "axe-core", "axe.min.js");
    private static final double TIMEOUT_MILLIS = 60_000;

    @TempDir
    private static Path folder = Path.of("");

    private static @Nullable Chromium chromium;
    private static @Nullable LiveMarket market;

    @BeforeAll
    static void start() throws Exception {
        chromium = Chromium.start();
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
        market = LiveMarket.start(folder);
    }

    @AfterAll
    static void stop() {
        if (market != null) {
            market.close();
        }
        if (chromium != null) {
            chromium.close();
        }
    }

    private final List<String> errors = new ArrayList<>();

    /** An open page would go on drawing the market during all later tests. */
    @AfterEach
    void closePages() {
        Objects.requireNonNull(chromium).browser().contexts().forEach(BrowserContext::close);
    }

    @Test
    @DisplayName("Trades of the exchange update rows, candles and signals, and its order book updates the ladder")
    void thePageFollowsTheMarket() {
        Page page = openBook();
        Number before = (Number) page.evaluate("() => window.bourse.bookNumber");
        String shown = page.getByTestId("ladder").innerText();
        page.waitForFunction("before => window.bourse.bookNumber > before", before);
        page.waitForFunction("shown => document.querySelector('.ladder').innerText !== shown", shown);
        page.waitForFunction("() => window.bourse.bars > 0 && window.bourse.signals > 0");
        page.waitForFunction("() => document.querySelector('#chart-empty').hidden");

        assertThat(prices(page)).hasSizeGreaterThanOrEqualTo(4).isSortedAccordingTo((a, b) -> Double.compare(b, a));
        assertThat(page.getByTestId("market-row").first().isVisible()).isTrue();
        picture(page, "live-market");
        assertThat(page.evaluate("() => window.bourse.bookGaps")).isEqualTo(0);
        assertThat(errors).isEmpty();
    }

    @Test
    @DisplayName("A user signs in, places, changes and cancels an order, trades with the market and signs" + " out")
    void aUserTrades() throws Exception {
        LiveMarket running = Objects.requireNonNull(market);
        Customer carol = Customer.register(running.address(), folder.resolve("gateway"), "carol", "100000.00");
        Page page = openBook();
        assertThat(page.getByTestId("ticket")).not().isVisible();

        signIn(page, carol.user(), "another password");
        assertThat(page.getByTestId("sign-in-fault")).containsText("the password is wrong");
        page.getByTestId("password").fill(carol.password());
        page.keyboard().press("Enter");
        page.waitForFunction("() => window.bourse.trading === 'live'");
        assertThat(page.getByTestId("trade-user")).hasText("carol");
        page.getByTestId("view-balances").click();
        assertThat(page.getByTestId("balances")).containsText("100,000.00");

        // The market moves, so the price level may disappear at the moment of the click.
        page.waitForFunction("() => { document.querySelector('.bid:not(.empty)')?.click();"
                + " return /^\\d+\\.\\d+$/.test(document.querySelector('[data-testid=price]').value); }");
        page.getByTestId("view-orders").click();
        place(
                page,
                "10",
                "1.00",
                "Buy 10 AERO01, at 1.00 or better, good till cancelled. Value: 10.00 USD, without fees.");
        page.waitForFunction("() => window.bourse.openOrders === 1");
        assertThat(page.getByTestId("order")).containsText("1.00");
        picture(page, "trading");
        assertThat(accessibilityViolations(page)).isEqualTo(List.of());

        page.getByTestId("change-order").click();
        page.getByTestId("change-quantity").fill("4");
        page.keyboard().press("Enter");
        assertThat(page.getByTestId("order").locator("td").nth(6)).hasText("4");
        page.getByTestId("cancel-order").click();
        page.waitForFunction("() => window.bourse.openOrders === 0");

        place(page, "400000000000000", "1.00", "Buy 400000000000000 AERO01, at 1.00 or better");
        assertThat(page.getByTestId("quantity-fault")).containsText("at most 2^48 lots");
        // Above all offers, but within the price band.
        String above = String.format(Locale.ROOT, "%.2f", prices(page).getFirst() * 1.03);
        place(page, "3", above, "Buy 3 AERO01, at " + above + " or better, good till cancelled. Value: ");
        page.waitForFunction("() => window.bourse.executions >= 1");
        page.getByTestId("view-executions").click();
        assertThat(page.getByTestId("executions")).containsText("AERO01");
        page.getByTestId("view-positions").click();
        assertThat(page.getByTestId("positions").locator("td").nth(1)).hasText("3");
        picture(page, "traded");

        page.getByTestId("sign-out").click();
        assertThat(page.getByTestId("ticket")).not().isVisible();
        assertThat(page.evaluate("() => window.bourse.trading + document.cookie + Object.keys(sessionStorage)"
                        + " + Object.keys(localStorage).filter(key => key !== 'bourse.theme')"))
                .isEqualTo("out");
        assertThat(errors).isEmpty();
    }

    @Test
    @DisplayName("The examples of the README work: a trade on the page, an order by curl, and an analysed file")
    void theExamplesOfTheReadmeWork() throws Exception {
        Page page = openBook();
        String address = Objects.requireNonNull(market).address();
        Command.Result printed = Readme.run(
                address.substring(0, address.length() - 1),
                Files.createDirectory(folder.resolve("repository")),
                folder.resolve("gateway"));
        assertThat(printed.code()).as("%s", printed).isZero();
        assertThat(String.join("\n", printed.out())).contains("\"status\":\"filled\"", "\"quantity\":\"10\"", "ACME");

        page.getByText("Try it with 100,000 USD").click();
        page.waitForFunction("() => window.bourse.trading === 'live'");
        double best = prices(page).getFirst();
        place(page, "5", String.format(Locale.ROOT, "%.2f", best * 1.03), "Buy 5 AERO01");
        page.getByTestId("view-positions").click();
        assertThat(page.getByTestId("positions")).containsText("AERO01");
        assertThat(errors).isEmpty();
    }

    @Test
    @DisplayName("The Python client places each order once, and follows trades and its own orders without gaps")
    void thePythonClientTrades() throws Exception {
        Assumptions.assumeTrue(
                Command.run(Map.of(), "sh", "-c", "command -v python3").code() == 0, "there is no python3");
        testClient("dora", "PYTHONDONTWRITEBYTECODE=1 python3 clients/python/test_bourse.py");
    }

    @Test
    @DisplayName("The TypeScript client does the same, and the example of its README works")
    void theTypeScriptClientTrades() throws Exception {
        testClient(
                "erin",
                "cd webroot && npm run --silent test:compile"
                        + " && node --experimental-websocket --test target/test/clients/typescript/test/live.js");
    }

    /** Runs the tests of a client in the root of the repository, for a new user with money. */
    private static void testClient(String user, String command) throws IOException, InterruptedException {
        String address = Objects.requireNonNull(market).address();
        Customer customer = Customer.register(address, folder.resolve("gateway"), user, "100000.00");
        Command.Result result = Command.run(
                Map.of(
                        "BOURSE_URL", address.substring(0, address.length() - 1),
                        "BOURSE_USER", customer.user(),
                        "BOURSE_PASSWORD", customer.password()),
                "sh",
                "-c",
                "cd '" + Command.ROOT + "' && " + command);
        assertThat(result.code()).as("%s", result).isZero();
    }

    private Page openBook() {
        Page page = Objects.requireNonNull(chromium)
                .browser()
                .newContext(new Browser.NewContextOptions()
                        .setViewportSize(1440, 900)
                        .setReducedMotion(ReducedMotion.REDUCE))
                .newPage();
        page.setDefaultTimeout(TIMEOUT_MILLIS);
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                errors.add(message.text());
            }
        });
        page.navigate(Objects.requireNonNull(market).address());
        page.waitForFunction("() => window.bourse.connection === 'live' && window.bourse.total >= 10");
        page.navigate(market.address() + "#AERO01/1m");
        page.waitForFunction("() => window.bourse.chosen === 'AERO01' && window.bourse.book === 'live'");
        page.waitForFunction("() => window.bourse.levels >= 4 && window.bourse.trades > 0");
        return page;
    }

    private static void signIn(Page page, String user, String password) {
        page.getByTestId("sign-in").click();
        page.getByTestId("user").fill(user);
        page.getByTestId("password").fill(password);
        page.keyboard().press("Enter");
    }

    /** Places an order with the keyboard after the fields are filled. */
    private static void place(Page page, String quantity, String price, String expectedText) {
        if (!price.isEmpty()) {
            page.getByTestId("price").fill(price);
        }
        page.getByTestId("quantity").fill(quantity);
        page.keyboard().press("Enter");
        assertThat(page.getByTestId("confirm-text")).containsText(expectedText);
        page.keyboard().press("Enter");
        assertThat(page.getByTestId("confirm-dialog")).not().isVisible();
    }

    /** Returns the violations of the accessibility rules. */
    private static Object accessibilityViolations(Page page) throws IOException {
        page.evaluate(Files.readString(AXE));
        return page.evaluate("async () => (await axe.run(document)).violations.map(rule => rule.id + ': '"
                + " + rule.nodes.map(node => node.html).join(' | '))");
    }

    private static void picture(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(PICTURES.resolve(name + ".png")));
    }

    /** Returns the prices of all levels from top to bottom at one moment. */
    private static List<Double> prices(Page page) {
        List<Double> prices = new ArrayList<>();
        for (Object price : (List<?>) page.evaluate("() => [...document.querySelectorAll('.ladder .level .price')]"
                + ".map(cell => cell.textContent).filter(text => text !== '')")) {
            prices.add(Double.valueOf(String.valueOf(price).replace(",", "")));
        }
        return prices;
    }
}
