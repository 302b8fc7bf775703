namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that the autoscaler matches the deployment, the metrics and the disruption budget.</summary>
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

    [Fact]
    public void Silos_are_evicted_one_at_a_time_and_at_least_three_remain()
    {
        var budget = Manifests.OfKind("PodDisruptionBudget").Single()["spec"];
        Assert.Equal("1", budget["maxUnavailable"].Text);
        Assert.False(budget["minAvailable"].Exists);
        Assert.True(int.Parse(Autoscaler["minReplicas"].Text) >= 4);
        Assert.True(int.Parse(Autoscaler["maxReplicas"].Text) > int.Parse(Autoscaler["minReplicas"].Text));
    }
}
