package dev.bourse.cli.configure;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.exchange.ExchangeGroup;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.history.HistoryGroup;
import dev.bourse.marketdata.MarketDataGroup;
import dev.bourse.platform.config.LiveSettings;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.reporting.ReportingGroup;
import dev.bourse.standalone.participants.ParticipantsGroup;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks a configuration with the groups in this program, so that no process has to run. */
final class AllGroups {
    private AllGroups() {}

    static SettingsReview review(Map<String, String> before, Map<String, String> after, Set<String> changed) {
        LiveSettings settings =
                Settings.of(SettingSources.read(List.of(), Map.of())).live();
        settings.apply(before);
        return settings.review(after, changed, AllGroups::check);
    }

    private static void check(Settings settings) {
        GatewayGroup gateway = new GatewayGroup();
        List<Group> groups = List.of(
                new DataGroup(),
                new StateGroup(),
                new ClassificationGroup(),
                new WebGroup(),
                new ExchangeGroup(),
                gateway,
                new MarketDataGroup((options, published) -> {
                    throw new IllegalStateException("only the settings are read");
                }),
                new HistoryGroup(),
                new ReportingGroup(),
                new FixGroup(),
                new ParticipantsGroup(gateway));
        groups.forEach(group -> Application.check(settings, group));
        TradingGroup.isEnabled(settings);
    }
}
