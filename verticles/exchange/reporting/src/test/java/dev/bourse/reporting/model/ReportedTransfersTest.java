package dev.bourse.reporting.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The ledger has each state of a transfer")
class ReportedTransfersTest {
    private static final int AMOUNT = 4;
    private static final int KIND = 5;
    private static final int STATE = 7;
    private static final int CORRECTS = 9;
    private static final int DESTINATION = 11;
    private static final int USD = 1;

    private final ReportingModel model = new ReportingModel(StoredState.EMPTY);
    private final ExchangeDriver core = new ExchangeDriver(64, () -> 1, model::onOutput);
    private final CommandWriter writer = core.writer();

    private void open() {
        core.send(writer.addAsset(0, USD, 2, "USD"));
        core.send(writer.openAccount(0, 7));
        core.send(writer.changeKyc(0, 7, Kyc.VERIFIED));
        core.send(writer.deposit(0, 7, USD, 1_000, "first"));
    }

    /** Type, amount, state and corrected transfer of each row. */
    private static List<String> rows(RowBatch batch) {
        List<Object> columns = batch.transfers().arrays();
        List<String> rows = new ArrayList<>();
        for (int row = 0; row < batch.transfers().size(); row++) {
            int at = row;
            rows.add(String.join(
                    " ",
                    Arrays.stream(new int[] {KIND, AMOUNT, STATE, CORRECTS})
                            .mapToObj(column -> String.valueOf(((Object[]) columns.get(column))[at]))
                            .toList()));
        }
        return rows;
    }

    @Test
    @DisplayName("and only a paid one changes the balance")
    void states() {
        open();
        long withdrawal = core.outputNumber() + 1;
        core.send(writer.withdraw(0, 7, USD, 300, "rent", 77));
        TransferKey rent = new TransferKey(7, withdrawal, "rent");
        core.send(writer.changeTransfer(0, rent, TransferState.APPROVED, ""));
        core.send(writer.changeTransfer(0, rent, TransferState.SENT, ""));
        core.send(writer.changeTransfer(0, rent, TransferState.PAID, ""));
        long refused = core.outputNumber() + 1;
        core.send(writer.withdraw(0, 7, USD, 50, "gift"));
        core.send(writer.changeTransfer(0, new TransferKey(7, refused, "gift"), TransferState.REFUSED, "no"));
        core.send(writer.correctTransfer(0, rent, TransferType.DEPOSIT, 20, "too much"));

        RowBatch batch = model.takeBatch();

        assertThat((Object[]) batch.transfers().arrays().get(DESTINATION)).startsWith(0L, 77L, 77L);
        assertThat(rows(batch))
                .containsExactly(
                        "deposit 1000 paid 0",
                        "withdrawal -300 requested 0",
                        "withdrawal -300 approved 0",
                        "withdrawal -300 sent 0",
                        "withdrawal -300 paid 0",
                        "withdrawal -50 requested 0",
                        "withdrawal -50 refused 0",
                        "deposit 20 paid " + withdrawal);
        assertThat(((Object[]) batch.balances().arrays().get(2))).containsExactly(720L);
        assertThat(core.view().available(7, USD) + core.view().held(7, USD)).isEqualTo(720);
    }
}
