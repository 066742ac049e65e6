package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** A model from a snapshot, or from the exchange's state, has the same data as one that has applied all outputs. */
class ModelSnapshotTest {
    private static final ReadModel.Bounds BOUNDS = new ReadModel.Bounds(30, 200);
    private static final ReadModel.Bounds WIDE = new ReadModel.Bounds(100_000, 100_000);

    @Property(tries = 8)
    @Label("A snapshot and the outputs after it give the same model as all outputs")
    void aSnapshotRestoresTheModel(@ForAll long seed) {
        TradedExchange exchange = new TradedExchange(seed);
        exchange.trade(500);
        int at = exchange.outputs.size();
        ReadModel first = exchange.apply(new ReadModel(BOUNDS, event -> {}), 0);
        ReadModel loaded = load(save(first), BOUNDS);
        assertThat(ModelText.of(loaded)).isEqualTo(ModelText.of(first));
        exchange.trade(300);

        ReadModel all = exchange.apply(first, at);
        ReadModel again = exchange.apply(loaded, at);

        assertThat(ModelText.of(again)).isEqualTo(ModelText.of(all));
        assertThat(save(again)).isEqualTo(save(all));
    }

    @Property(tries = 30)
    @Tag("long")
    @Label("Snapshots and states restore the models of many more markets")
    void moreMarkets(@ForAll long seed) {
        aSnapshotRestoresTheModel(seed);
        theStateInitializesTheModel(seed);
    }

    @Example
    @Label("The amendment of an order that only an event still refers to has that order, also after a snapshot")
    void anAmendmentFindsTheOrderOfAnEvent() {
        aSnapshotRestoresTheModel(-510_048);
    }

    @Property(tries = 8)
    @Label("A model from the exchange's state has its balances, open orders and open quantities, and no history")
    void theStateInitializesTheModel(@ForAll long seed) {
        TradedExchange exchange = new TradedExchange(seed);
        exchange.trade(500);
        int at = exchange.outputs.size();
        // What a full model drops depends on its past, so these two have room for all.
        ReadModel seeded = new ReadModel(WIDE, event -> {});
        seeded.seed(exchange.core.view().exchangeState());
        ReadModel all = exchange.apply(new ReadModel(WIDE, event -> {}), 0);
        assertThat(ModelText.present(seeded)).isEqualTo(ModelText.present(all));
        assertThat(seeded.since()).isEqualTo(at);
        assertThat(seeded.account(1).orElseThrow().forgotten()).isEqualTo(at);
        exchange.trade(300);

        exchange.apply(seeded, at);
        exchange.apply(all, at);

        assertThat(ModelText.present(seeded)).isEqualTo(ModelText.present(all));
        assertThat(ModelText.present(load(save(seeded), WIDE))).isEqualTo(ModelText.present(all));
        assertThat(ModelText.eventsAfter(seeded, at)).isEqualTo(ModelText.eventsAfter(all, at));
    }

    @Property(tries = 10)
    @Label("Outputs that the model applies after its release do not show in the snapshot")
    void theModelMayChangeAfterItsRelease(@ForAll long seed) {
        TradedExchange exchange = new TradedExchange(seed);
        exchange.trade(500);
        int at = exchange.outputs.size();
        ReadModel model = exchange.apply(new ReadModel(BOUNDS, event -> {}), 0);
        byte[] undisturbed = save(model);
        exchange.trade(300);

        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter out = new SnapshotWriter((block, length) -> bytes.write(block, 0, length));
        model.save(out, () -> exchange.apply(model, at));
        out.finish();

        assertThat(model.applied()).isGreaterThan(at);
        assertThat(bytes.toByteArray()).isEqualTo(undisturbed);
    }

    static byte[] save(ReadModel model) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter out = new SnapshotWriter((block, length) -> bytes.write(block, 0, length));
        model.transfer(out);
        out.finish();
        return bytes.toByteArray();
    }

    static ReadModel load(byte[] bytes, ReadModel.Bounds bounds) {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        SnapshotReader reader = new SnapshotReader((into, length) -> in.readNBytes(into, 0, length));
        ReadModel model = new ReadModel(bounds, event -> {});
        model.transfer(reader);
        reader.finish();
        return model;
    }
}
