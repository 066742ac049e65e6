package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A correction reverses what it corrects, and no more. In a story, "move" is a transfer, for which a deposit has cost
 * the last price, and "fix" corrects the transfer with an index. The model restarts after each step. CorrectedTaxIT
 * expects the same gains of the tax report.
 */
class CorrectedPositionsTest {
    private static final ReadModel.Bounds BOUNDS = new ReadModel.Bounds(100, 100);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        buy 10 100, move 10, fix -10 0, sell 10 110                                | 100
        buy 10 100, price 120, move 10, day, price 90, fix -10 0, sell 10 110      | 100
        move 10, buy 10 100, sell 5 110, fix -10 0                                 | 50
        buy 10 100, price 120, move 10, sell 5 110, day, fix -4 0, fix -6 0        | 50
        buy 10 100, move 10, price 120, fix 5 0, fix -15 0, sell 10 110            | 100
        buy 10 100, price 120, move -10, price 90, fix 10 0, sell 10 110           | 100
        buy 10 100, move 10, price 90, fix -10 0, fix 10 1, fix -10 2, sell 10 110 | 100
        move 10, sell 10 110, day, buy 4 100, buy 6 105, fix -10 0                 | 70
        """)
    void aCorrectedMistakeIsNoProfit(String story, long gain) {
        assertThat(after(story).realisedProfit()).isEqualTo(gain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        move 10, sell 5 110, day, price 90, fix -4 0    | move 6, sell 5 110, day, price 90
        move -10, buy 5 110, fix 4 0                    | move -6, buy 5 110
        move 10, price 90, fix -10 0, day, fix 10 1     | move 10, price 90, day
        move 10, price 90, move 5, sell 3 95, fix -10 0 | price 90, move 5, sell 3 95
        """)
    void aPositionIsAsIfTheTransferHadBeenRight(String corrected, String right) {
        assertThat(after("buy 10 100, price 120, " + corrected)).isEqualTo(after("buy 10 100, price 120, " + right));
    }

    @Test
    void anOldMistakeIsReversedAtItsPrice() {
        String trades = "buy 1 90, sell 1 90, ".repeat(Position.CLOSED_LOTS);

        assertThat(after("buy 10 100, price 120, move 10, " + trades + "fix -10 0, sell 10 110")
                        .realisedProfit())
                .isEqualTo(100);
    }

    private static Valuation after(String story) {
        return new Market().play(story);
    }

    private static final class Market {
        private final ExchangeDriver core = new ExchangeDriver(16, () -> 1_000_000, this::onOutput);
        private final CommandWriter writer = core.writer();
        private final List<TransferKey> transfers = new ArrayList<>();
        private ReadModel model = new ReadModel(BOUNDS, event -> {});

        Market() {
            core.send(writer.addAsset(0, 1, 0, "USD"));
            core.send(writer.addAsset(0, 2, 0, "ACME"));
            core.send(writer.addInstrument(0, 1, 2, 1, "ACME"));
            core.send(writer.setPriceBands(0, 1, 0, 0, CommandWriter.KEEP));
            core.send(writer.changePhase(0, 1, Phase.CONTINUOUS));
            for (int account = 1; account <= 3; account++) {
                core.send(writer.openAccount(0, account));
                core.send(writer.changeKyc(0, account, Kyc.VERIFIED));
                core.send(writer.deposit(0, account, 1, 100_000, "cash"));
            }
            core.send(writer.deposit(0, 2, 2, 100, "shares"));
        }

        Valuation play(String story) {
            for (String step : story.split(", ", -1)) {
                String[] words = (step + " 0 0").split(" ", -1);
                step(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]));
                model = ModelSnapshotTest.load(ModelSnapshotTest.save(model), BOUNDS);
            }
            return model.accountOf(1).position(model.listed("ACME")).valuation();
        }

        private void step(String verb, int first, int second) {
            switch (verb) {
                case "buy" -> trade(1, 2, first, second);
                case "sell" -> trade(2, 1, first, second);
                case "price" -> trade(3, 2, 1, first);
                case "day" -> core.send(writer.endDay(0));
                case "move" -> move(nextTransfer(), first);
                default -> {
                    TransferType type = first > 0 ? TransferType.DEPOSIT : TransferType.WITHDRAWAL;
                    core.send(writer.correctTransfer(
                            0,
                            transfers.get(second),
                            type,
                            Math.abs(first),
                            nextTransfer().reference()));
                }
            }
        }

        private TransferKey nextTransfer() {
            transfers.add(new TransferKey(1, core.outputNumber() + 1, String.valueOf(transfers.size() + 1)));
            return transfers.getLast();
        }

        private void move(TransferKey key, int shares) {
            if (shares > 0) {
                core.send(writer.deposit(
                        0,
                        1,
                        2,
                        shares,
                        key.reference(),
                        shares * model.listed("ACME").lastPrice()));
            } else {
                core.send(writer.withdraw(0, 1, 2, -shares, transfers.size()));
                core.send(writer.changeTransfer(0, key, TransferState.APPROVED, ""));
                core.send(writer.changeTransfer(0, key, TransferState.SENT, ""));
                core.send(writer.changeTransfer(0, key, TransferState.PAID, ""));
            }
            assertThat(model.transfers().get(key.id()).state()).isEqualTo(TransferState.PAID);
        }

        private void trade(int buyer, int seller, int quantity, int price) {
            for (Side side : List.of(Side.SELL, Side.BUY)) {
                writer.place(0, side == Side.BUY ? buyer : seller, 1)
                        .side(side)
                        .orderType(OrderType.LIMIT)
                        .quantity(quantity)
                        .price(price);
                core.send(CommandWriter.PLACE);
            }
            assertThat(model.listed("ACME").lastPrice()).isEqualTo(price);
        }

        private void onOutput(DirectBuffer from, int offset, int size) {
            model.onOutput(from, offset, size);
        }
    }
}
