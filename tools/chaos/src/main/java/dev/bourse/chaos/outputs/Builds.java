package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.market.snapshot.DataVersion;
import java.util.HashSet;
import java.util.Set;

/** Says which processes run this build, and which run the next one, whose {@link DataVersion} is one higher. */
final class Builds {
    final int present = DataVersion.NEWEST;
    final int next = present + 1;

    private final World world;
    private final Set<SimulatedProcess> earlier = new HashSet<>();

    Builds(World world) {
        this.world = world;
    }

    SimulatedProcess start(String name, boolean upgraded) {
        SimulatedProcess process = world.start(name);
        if (!upgraded) {
            earlier.add(process);
        }
        return process;
    }

    /** The newest version of the code that is running. The simulation's own checks know all versions. */
    int running() {
        return world.current().filter(earlier::contains).isPresent() ? present : next;
    }
}
