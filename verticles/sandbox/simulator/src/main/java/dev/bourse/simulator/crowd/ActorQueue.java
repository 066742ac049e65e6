package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.OrderFlow;
import java.util.Arrays;

/**
 * A binary heap of all actors, ordered by the time of their next action. If two have the same time, the older one is
 * first.
 */
final class ActorQueue {
    /** A part of the crowd that schedules its own actions. */
    abstract static class Actor {
        private long time = OrderFlow.NEVER;
        private int number;
        private int position;

        /** Acts, and returns the time of its next action. */
        abstract long act(long now, FlowCommands commands);
    }

    private Actor[] heap = new Actor[16];
    private int size;

    void add(Actor actor, long time) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        actor.number = size;
        put(actor, size++);
        wake(actor, time);
    }

    long nextTime() {
        return size == 0 ? OrderFlow.NEVER : heap[0].time;
    }

    /** Lets the first actor act. */
    void act(long now, FlowCommands commands) {
        Actor actor = heap[0];
        long next = actor.act(now, commands);
        actor.time = next;
        sink(actor);
    }

    /** Makes an actor act at this time at the latest. It has no effect on the one that is acting. */
    void wake(Actor actor, long time) {
        if (time >= actor.time) {
            return;
        }
        actor.time = time;
        int position = actor.position;
        while (position > 0 && isBefore(actor, heap[(position - 1) / 2])) {
            put(heap[(position - 1) / 2], position);
            position = (position - 1) / 2;
        }
        put(actor, position);
    }

    private void sink(Actor actor) {
        int position = actor.position;
        for (int child = 2 * position + 1; child < size; child = 2 * position + 1) {
            if (child + 1 < size && isBefore(heap[child + 1], heap[child])) {
                child++;
            }
            if (!isBefore(heap[child], actor)) {
                break;
            }
            put(heap[child], position);
            position = child;
        }
        put(actor, position);
    }

    private void put(Actor actor, int position) {
        heap[position] = actor;
        actor.position = position;
    }

    private static boolean isBefore(Actor one, Actor other) {
        return one.time < other.time || (one.time == other.time && one.number < other.number);
    }
}
