package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.map.IMap;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class MapMirrorTest {
    @ParameterizedTest
    @ValueSource(strings = {"addEntryListener", "entrySet"})
    void aRequestThatWasLostWithItsConnectionIsSentAgain(String lost, Vertx vertx) {
        MapMirror<String, Integer> mirror = new MapMirror<>(vertx, losingFirst(lost), (_, _, _) -> {});

        mirror.start().await();

        assertThat(mirror.entries()).isEqualTo(Map.of("ACME", 1));
    }

    @SuppressWarnings("unchecked") // the proxy has no type arguments
    private static IMap<String, Integer> losingFirst(String lost) {
        AtomicBoolean failed = new AtomicBoolean();
        InvocationHandler handler = (_, method, _) -> {
            if (method.getName().equals(lost) && !failed.getAndSet(true)) {
                throw new OperationTimeoutException("operation-heartbeat-timeout");
            }
            return method.getName().equals("entrySet") ? Map.of("ACME", 1).entrySet() : new UUID(0, 0);
        };
        return (IMap<String, Integer>)
                Proxy.newProxyInstance(IMap.class.getClassLoader(), new Class<?>[] {IMap.class}, handler);
    }
}
