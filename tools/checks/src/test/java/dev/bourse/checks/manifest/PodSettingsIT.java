package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.AdminGroup;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.history.HistoryGroup;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods share their ConfigMaps, and a process exits if it gets a variable that it does not know. */
class PodSettingsIT {
    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "production", "signals"})
    void everySignalGroupKnowsItsVariables(String overlay) {
        List<Map<String, Object>> documents = Manifests.render(overlay);
        Stream<Group> groups = Stream.of(
                new DataGroup(),
                new StateGroup(),
                new ClassificationGroup(),
                new WebGroup(),
                new HistoryGroup(),
                new AdminGroup());

        assertThat(groups)
                .allSatisfy(group -> assertThat(Workloads.of(documents).stream()
                                .filter(workload ->
                                        Workloads.podLabels(workload).containsValue(group.name()))
                                .map(new PodEnvironment(documents)::withoutSecrets)
                                .flatMap(variables ->
                                        Application.settings(List.of(), variables, group).faults().stream()))
                        .noneMatch(fault -> fault.contains("is not known")));
    }
}
