namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that the autoscaler matches the deployment and the metrics.</summary>
public class ScalingTests
{
    private static readonly YamlValue Autoscaler = Manifests.OfKind("HorizontalPodAutoscaler").Single()["spec"];

    [Fact]
    public void The_autoscaler_scales_the_silos()
    {
        var target = Autoscaler["scaleTargetRef"];
        var workload = Manifests.Get(target["kind"].Text, target["name"].Text);
        Assert.Equal(workload["apiVersion"].Text, target["apiVersion"].Text);
        // A fixed replica count would override the autoscaler on every kubectl apply.
        Assert.False(workload["spec"]["replicas"].Exists);
    }

    [Fact]
    public void The_autoscaler_uses_the_tasks_per_worker_that_the_adapter_serves()
    {
        var metric = Assert.Single(Autoscaler["metrics"].Items);
        Assert.Equal("External", metric["type"].Text);
        var name = metric["external"]["metric"]["name"].Text;
        var rule = Assert.Single(YamlValue.Load("deploy/prometheus/adapter.yaml").Single()["rules"]["external"].Items);
        Assert.Equal(name, rule["name"]["as"].Text);
        string[] used = [.. SiloContract.FindMetrics(rule["metricsQuery"].Text)];
        Assert.Equal(["scenariogrid_tasks_ready", "scenariogrid_tasks_running", "scenariogrid_workers"], used);
        Assert.Contains(rule["seriesQuery"].Text, used);
        Assert.Empty(used.Except(SiloContract.Metrics));
        Assert.StartsWith("max(", rule["metricsQuery"].Text);
    }
}
