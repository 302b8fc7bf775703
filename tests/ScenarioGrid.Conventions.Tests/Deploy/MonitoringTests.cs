using System.Text.Json;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks that alerts and the dashboard use existing metrics and that every alert has a runbook.</summary>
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
    public void Every_alert_has_a_unique_name_a_severity_and_a_summary()
    {
        Assert.Equal(Alerts.Count, Alerts.Select(a => a["alert"].Text).Distinct().Count());
        Assert.All(Alerts, a =>
        {
            Assert.Matches("^ScenarioGrid[A-Z][A-Za-z]+$", a["alert"].Text);
            Assert.Contains(a["labels"]["severity"].Text, new[] { "info", "warning", "critical" });
            Assert.EndsWith(".", a["annotations"]["summary"].Text);
        });
    }

    [Fact]
    public void Every_alert_fires_in_a_test_for_promtool()
    {
        var tests = Repository.Read("tests/deploy/alert-rules.yaml");
        Violations.AssertNone(Alerts.Select(a => a["alert"].Text)
            .Where(name => !tests.Contains($"\"{name}\", alertstate=\"firing\"", StringComparison.Ordinal)));
    }

    [Fact]
    public void Every_alert_has_a_runbook_with_three_steps()
    {
        var sections = OperationsGuide.ReadSections("Alerts");
        Assert.Equal(sections.Keys.Select(s => $"{OperationsGuide.File}#{s}"),
            Alerts.Select(a => a["annotations"]["runbook"].Text));
        Assert.All(sections, s => Assert.Equal(["1.", "2.", "3."],
            s.Value.Where(l => l.Length > 2 && char.IsDigit(l[0])).Select(l => l[..2])));
    }

    [Fact]
    public void The_dashboard_shows_exactly_the_exported_metrics() => Assert.Equal(
        SiloContract.Metrics.Order(StringComparer.Ordinal),
        Queries.SelectMany(SiloContract.FindMetrics).Distinct().Order(StringComparer.Ordinal));

    [Fact]
    public void Panels_have_unique_ids_and_a_title_and_do_not_overlap()
    {
        Assert.Equal(Panels.Length, Panels.Select(p => p.GetProperty("id").GetInt32()).Distinct().Count());
        Assert.All(Panels, p => Assert.NotEqual("", p.GetProperty("title").GetString()));
        var occupied = Panels.Select(p => p.GetProperty("gridPos")).SelectMany(GetGridSquares).ToArray();
        Assert.Equal(occupied.Length, occupied.Distinct().Count());
        Assert.All(occupied, t => Assert.InRange(t.x, 0, 23));
    }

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

    private static IEnumerable<(int x, int y)> GetGridSquares(JsonElement position) =>
        from x in Enumerable.Range(position.GetProperty("x").GetInt32(), position.GetProperty("w").GetInt32())
        from y in Enumerable.Range(position.GetProperty("y").GetInt32(), position.GetProperty("h").GetInt32())
        select (x, y);
}
