import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/** Publishes in batches, and waits for the acknowledgement of each message before the next. */
public class Client {
  public static void main(String[] arguments) throws MqttException {
    MqttClient client = new MqttClient("tcp://server-1:8080", "app", new MemoryPersistence());
    client.connect();
    Requests.start(
        1,
        4000,
        () -> {
          try {
            for (int i = 0; i < 20; i++) {
              client.publish("news", new byte[] {1}, 1, false);
            }
          } catch (MqttException failed) {
            assert failed.getReasonCode() != MqttException.REASON_CODE_MAX_INFLIGHT : failed;
            throw failed;
          }
        });
  }
}
