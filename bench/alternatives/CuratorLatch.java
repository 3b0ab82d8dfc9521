import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryOneTime;

/** A candidate with LeaderLatch and Mandate's session of 4 s. It prints `ready` and `leading`, and resigns on SIGTERM. */
public class CuratorLatch {
    public static void main(String[] args) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], 4000, 2000, new RetryOneTime(100));
        client.start();
        LeaderLatch latch = new LeaderLatch(client, "/" + args[1]);
        latch.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                latch.close();
                client.close();
            } catch (Exception ignored) {
                System.exit(1);
            }
        }));
        while (latch.getOurPath() == null) Thread.sleep(10);
        System.out.println("ready");
        latch.await();
        System.out.println("leading");
        Thread.sleep(Long.MAX_VALUE);
    }
}
