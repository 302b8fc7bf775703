using System.Text.Json;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that alerts and the dashboard use existing metrics.</summary>
public class MonitoringTests
{
    private static readonly IReadOnlyList<YamlValue> Alerts = YamlValue.Load("deploy/prometheus/alerts.yaml").Single()
        ["groups"].Items.Single()["rules"].Items;

    private static readonly JsonElement[] Panels = [.. JsonDocument
        .Parse(Repository.Read("deploy/grafana/scenariogrid.json")).RootElement.GetProperty("panels").EnumerateArray()];

    private static IEnumerable<string> Queries => Panels.SelectMany(p => p.GetProperty("targets").EnumerateArray())
        .Select(t => t.GetProperty("expr").GetString()!);

    [Fact]
    public void Every_alert_uses_metrics_that_exist()
    {
        Violations.AssertNone(
            Alerts.SelectMany(a => SiloContract.FindMetrics(a["expr"].Text)).Except(SiloContract.Metrics));
        Assert.All(Alerts, a => Assert.NotEmpty(SiloContract.FindMetrics(a["expr"].Text)));
    }

    [Fact]
    public void Every_alert_fires_in_a_test_for_promtool()
    {
        var tests = Repository.Read("tests/deploy/alert-rules.yaml");
        Violations.AssertNone(Alerts.Select(a => a["alert"].Text)
            .Where(name => !tests.Contains($"\"{name}\", alertstate=\"firing\"", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_dashboard_shows_exactly_the_exported_metrics() => Assert.Equal(
        SiloContract.Metrics.Order(StringComparer.Ordinal),
        Queries.SelectMany(SiloContract.FindMetrics).Distinct().Order(StringComparer.Ordinal));

    [Fact]
    public void Histogram_buckets_are_summed_by_upper_bound() => Violations.AssertNone(Queries
        .Concat(Alerts.Select(a => a["expr"].Text)).Where(e => e.Contains("_bucket", StringComparison.Ordinal))
        .Where(e => !e.Contains("sum by (le)", StringComparison.Ordinal)));

    [Fact]
    public void The_scrape_job_matches_the_silo_pods_and_reads_its_token_from_a_file()
    {
        var job = YamlValue.Load("deploy/prometheus/scrape.yaml").Single()["scrape_configs"].Items.Single();
        Assert.True(job["authorization"]["credentials_file"].Exists);
        Assert.False(job["authorization"]["credentials"].Exists);
        var keep = job["relabel_configs"].Items.Single(r => r["action"].Text == "keep")["regex"].Text.Split(';');
        var silo = Manifests.Get("Deployment", "silo");
        Assert.Equal(keep[0], Manifests.Labels(silo)["app.kubernetes.io/name"]);
        Assert.Contains(keep[1], Manifests.Ports(silo).Keys);
    }
}
