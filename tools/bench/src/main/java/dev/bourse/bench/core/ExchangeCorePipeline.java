package dev.bourse.bench.core;

import com.sun.management.OperatingSystemMXBean;
import exchange.core2.core.ExchangeApi;
import exchange.core2.core.ExchangeCore;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.api.ApiAddUser;
import exchange.core2.core.common.api.ApiAdjustUserBalance;
import exchange.core2.core.common.api.ApiCancelOrder;
import exchange.core2.core.common.api.ApiCommand;
import exchange.core2.core.common.api.ApiMoveOrder;
import exchange.core2.core.common.api.ApiPlaceOrder;
import exchange.core2.core.common.api.binary.BatchAddSymbolsCommand;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The pipeline of exchange-core with its risk engine, in memory and without a journal. {@link PipelineCommands} reads
 * its commands from a file.
 *
 * <p>For each line on its standard input, it sets up a new exchange, sends the commands, and prints {@code ran NANOS
 * CPU_NANOS OUTCOME}. The first number is the time from the first command to the last result. The second one is the
 * processor time of all threads.
 *
 * <p>A JDK 17 runs this source file, so it must use no other class of Bourse. The only argument is the file.
 */
public final class ExchangeCorePipeline {
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final int QUOTE = 1;
    private static final long CASH = 1_000_000_000_000L;
    private static final long SHARES = 1_000_000_000L;

    private final PipelineCommands commands;
    private final PerformanceConfiguration performance;
    private long trades;
    private long rejected;
    private volatile long received;
    private volatile long expected = -1;
    private final Semaphore reached = new Semaphore(0);

    private ExchangeCorePipeline(PipelineCommands commands, PerformanceConfiguration performance) {
        this.commands = commands;
        this.performance = performance;
    }

    /** Runs once for each line on the standard input. */
    public static void main(String[] arguments) throws Exception {
        PipelineCommands commands = PipelineCommands.read(Path.of(arguments[0]));
        PerformanceConfiguration performance = PerformanceConfiguration.throughputPerformanceBuilder()
                .waitStrategy(CoreWaitStrategy.YIELDING)
                .riskEnginesNum(1)
                .matchingEnginesNum(1)
                .threadFactory(Thread::new)
                .build();
        System.out.println("ready " + commands.timed.length);
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            while (lines.readLine() != null) {
                new ExchangeCorePipeline(commands, performance).run();
            }
        }
    }

    private void run() throws IOException, ExecutionException, InterruptedException {
        ExchangeCore exchange = ExchangeCore.builder()
                .resultsConsumer(this::onResult)
                .exchangeConfiguration(ExchangeConfiguration.defaultBuilder()
                        .performanceCfg(performance)
                        .build())
                .build();
        exchange.startup();
        try {
            ExchangeApi api = exchange.getApi();
            setUp(api);
            send(api, commands.before);
            trades = 0;
            rejected = 0;
            System.gc();
            long cpu = SYSTEM.getProcessCpuTime();
            long start = System.nanoTime();
            send(api, commands.timed);
            long nanos = System.nanoTime() - start;
            cpu = SYSTEM.getProcessCpuTime() - cpu;
            System.out.printf("ran %d %d trades %,d, rejected %,d%n", nanos, cpu, trades, rejected);
        } finally {
            exchange.shutdown();
        }
    }

    private void setUp(ExchangeApi api) throws ExecutionException, InterruptedException {
        for (int symbol = 1; symbol <= commands.symbols; symbol++) {
            CoreSymbolSpecification specification = CoreSymbolSpecification.builder()
                    .symbolId(symbol)
                    .type(SymbolType.CURRENCY_EXCHANGE_PAIR)
                    .baseCurrency(QUOTE + symbol)
                    .quoteCurrency(QUOTE)
                    .baseScaleK(1)
                    .quoteScaleK(1)
                    .makerFee(1)
                    .takerFee(2)
                    .build();
            CommandResultCode result = api.submitBinaryDataAsync(new BatchAddSymbolsCommand(specification))
                    .get();
            if (result != CommandResultCode.SUCCESS) {
                throw new IllegalStateException("symbol " + symbol + " was rejected: " + result);
            }
        }
        int transfers = 0;
        ApiCommand[] all = new ApiCommand[commands.accounts * 2 + commands.holdings.length];
        for (int account = 1; account <= commands.accounts; account++) {
            all[transfers++] = new ApiAddUser(account);
            all[transfers++] = new ApiAdjustUserBalance(account, QUOTE, CASH, 1);
        }
        int id = 1;
        for (long holding : commands.holdings) {
            all[transfers++] = new ApiAdjustUserBalance((int) (holding >>> 32), QUOTE + (int) holding, SHARES, ++id);
        }
        send(api, all);
    }

    /** Sends all commands and waits for the result of the last one. */
    private void send(ExchangeApi api, ApiCommand[] all) throws InterruptedException {
        expected = received + all.length;
        for (ApiCommand command : all) {
            api.submitCommand(command);
        }
        if (!reached.tryAcquire(10, TimeUnit.MINUTES)) {
            throw new IllegalStateException("exchange-core has not answered " + all.length + " commands within 10 min");
        }
    }

    /** Called on the last thread of the pipeline only. */
    private void onResult(OrderCommand command, long sequence) {
        if (command.resultCode != CommandResultCode.SUCCESS) {
            rejected++;
        }
        for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
            if (event.eventType == MatcherEventType.TRADE) {
                trades++;
            }
        }
        count();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Written by one thread.
    private void count() {
        if (++received == expected) {
            reached.release();
        }
    }

    /**
     * The commands of a file as objects of exchange-core, made before the measurement.
     *
     * <p>The file is big endian. It begins with five ints: the numbers of symbols, accounts, holdings, untimed commands
     * and timed commands. Each holding is an account and a symbol, with an int each.
     *
     * <p>Each command has a kind (byte: 0 place, 1 move, 2 cancel), account and symbol (int), and order id (long).
     * Place and move have a price (long). Place also has the quantity in lots (long), the side (byte: 0 buy), and
     * whether the order rests (byte: 0 yes, 1 no).
     */
    private static final class PipelineCommands {
        final int symbols;
        final int accounts;
        /** The account is in the upper half, the symbol in the lower half. */
        final long[] holdings;

        final ApiCommand[] before;
        final ApiCommand[] timed;

        private PipelineCommands(DataInputStream in) throws IOException {
            symbols = in.readInt();
            accounts = in.readInt();
            holdings = new long[in.readInt()];
            before = new ApiCommand[in.readInt()];
            timed = new ApiCommand[in.readInt()];
            for (int i = 0; i < holdings.length; i++) {
                holdings[i] = in.readLong();
            }
            read(in, before);
            read(in, timed);
        }

        static PipelineCommands read(Path file) throws IOException {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
                return new PipelineCommands(in);
            }
        }

        private static void read(DataInputStream in, ApiCommand[] into) throws IOException {
            for (int i = 0; i < into.length; i++) {
                int kind = in.readByte();
                int account = in.readInt();
                int symbol = in.readInt();
                long orderId = in.readLong();
                into[i] = switch (kind) {
                    case 0 -> place(in, account, symbol, orderId);
                    case 1 -> new ApiMoveOrder(orderId, in.readLong(), account, symbol);
                    default -> new ApiCancelOrder(orderId, account, symbol);
                };
            }
        }

        private static ApiCommand place(DataInputStream in, int account, int symbol, long orderId) throws IOException {
            long price = in.readLong();
            long lots = in.readLong();
            OrderAction action = in.readByte() == 0 ? OrderAction.BID : OrderAction.ASK;
            OrderType type = in.readByte() == 0 ? OrderType.GTC : OrderType.IOC;
            // The reserve price is the highest price to which a buy order can be moved.
            return new ApiPlaceOrder(price, lots, orderId, action, type, account, symbol, 0, 2 * price);
        }
    }
}
