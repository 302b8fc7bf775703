using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models;

/// <summary>Results of other simulators, of formulas and of real systems. Each file names its source.</summary>
/// <remarks>A line "# expect: MEASURE LOW HIGH" bounds the mean of a measure, in base units.</remarks>
public class PeerCaseTests
{
    private static readonly string Folder = Path.Combine(Corpus.Root, "tests", "cases", "peers");

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("attackers-exit")]
    [InlineData("exit-queue")]
    [InlineData("last-bill")]
    [InlineData("long-tick")]
    [InlineData("nearest-ties")]
    [InlineData("pendle-full")]
    [InlineData("pendle-usde")]
    [InlineData("priority")]
    [InlineData("sale-cost")]
    [InlineData("unequal-servers")]
    [InlineData("volatility-target")]
    [InlineData("volatility-target-router")]
    public void A_model_agrees_with_its_peer(string name)
    {
        var expectations = File.ReadLines(GetPath(name)).Select(line => line.Split(' '))
            .Where(words => words is ["#", "expect:", _, _, _]).ToList();

        var mean = CampaignRun.Means(CampaignLoader.Load(GetPath(name), BuiltInComponents.Catalog));

        Assert.NotEmpty(expectations);
        Assert.All(expectations, words => Assert.InRange(mean(words[2]), Parse(words[3]), Parse(words[4])));
    }

    [Theory]
    [InlineData("tick: 60s", "tick: 60s", "TICK", "speedSpread")]
    [InlineData("policy: round-robin", "policy: random", "TICK", "speedSpread")]
    [InlineData("policy: round-robin", "policy: join-idle-queue", "TICK", "speedSpread")]
    [InlineData("policy: round-robin", "policy: power-of-d, choices: 1", "TICK", "speedSpread")]
    [InlineData("servers: 8", "servers: 80", "RANGE", "speedSpread")]
    [InlineData("servers: 8", "servers: 8, resolution: mean-field", "RANGE", "speedSpread")]
    [InlineData("round-robin, speedSpread: 0.5", "geo-nearest, regionSkew: 0.8, regions: 2", "TICK", "regionSkew")]
    [InlineData("policy: round-robin", "policy: least-outstanding, reportDelay: 5s", "TICK", "reportDelay")]
    [InlineData("policy: round-robin", "policy: power-of-d, reportDelay: 1s", "TICK", "reportDelay")]
    [InlineData("policy: round-robin", "policy: power-of-d, timeout: 200ms", "TICK", "reportDelay")]
    [InlineData("policy: round-robin", "policy: power-of-d, queueLimit: 10", "TICK", "reportDelay")]
    [InlineData("policy: round-robin", "policy: consistent-hash, keySkew: 0", "TICK", "speedSpread")]
    [InlineData("round-robin, speedSpread: 0.5", "consistent-hash", "TICK", "keySkew")]
    public void Uneven_load_is_rejected_where_requests_are_not_simulated(
        string text, string replacement, string code, string parameter)
    {
        var error = Assert.Single(FindErrors("unequal-servers-long", text, replacement));

        Assert.Equal(code, error.Code);
        Assert.Contains(parameter, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tick: 60s", "tick: 12s")]
    [InlineData("  tick: 60s\n", "")]
    [InlineData("speedSpread: 0.5", "speedSpread: 0")]
    [InlineData("policy: round-robin", "policy: weighted")]
    [InlineData("policy: round-robin", "policy: power-of-d")]
    [InlineData("round-robin, speedSpread: 0.5", "consistent-hash, keySkew: 0")]
    [InlineData("policy: round-robin", "policy: least-outstanding, reportDelay: 10ms")]
    [InlineData("policy: round-robin", "policy: join-shortest-queue")]
    [InlineData("round-robin, speedSpread: 0.5", "geo-nearest, regionSkew: 0.5, regions: 2")]
    public void A_short_tick_or_an_even_load_is_accepted(string text, string replacement) =>
        Assert.Empty(FindErrors("unequal-servers-long", text, replacement));

    [Fact]
    public void Uneven_load_that_only_a_combination_of_settings_causes_is_an_error_of_that_cell()
    {
        var text = File.ReadAllText(GetPath("unequal-servers-long"))
            + "sweep:\n  rpc.policy: [weighted, round-robin]\n  rpc.speedSpread: [0, 0.5]\n";
        var plan = new ScenarioPlan(TestCampaigns.Parse(text));

        var results = CellRunner.Run(plan, [0, 1, 2, 3]);

        Assert.Equal([false, false, false, true], results.Select(result => result.Error is not null));
    }

    [Fact]
    public void Unequal_servers_under_a_policy_that_evens_out_the_queues_stay_available_at_a_long_tick()
    {
        var text = File.ReadAllText(GetPath("unequal-servers-long"))
            .Replace("round-robin, speedSpread: 0.5", "power-of-d, speedSpread: 0.75", StringComparison.Ordinal)
            .Replace("560 /s", "720 /s", StringComparison.Ordinal);

        Assert.InRange(CampaignRun.Means(text)("rpc.availability"), 0.98, 1);
    }

    [Theory]
    [InlineData("p", "365d")]
    [InlineData("p", "366d")]
    [InlineData("router", "365d")]
    [InlineData("router", "366d")]
    [InlineData("router", "367d")]
    public void A_solvent_treasury_owes_nothing_overdue_whenever_the_run_ends(string venue, string horizon)
    {
        var text = File.ReadAllText(GetPath("last-bill"))
            .Replace("365d", horizon, StringComparison.Ordinal)
            .Replace("router: p,", $"router: {venue},", StringComparison.Ordinal)
            .Replace("    t: ", "    router: {kind: optimal-router, venues: [p]}\n    t: ", StringComparison.Ordinal);

        Assert.Equal(0, CampaignRun.Means(text)("t.unpaid"));
    }

    [Fact]
    public void A_discount_oracle_needs_a_feed_of_its_own_token()
    {
        Assert.Equal("CONTRADICTION", Assert.Single(FindErrors("wrong-asset", "seed: 1", "seed: 1")).Code);
        Assert.Empty(FindErrors("wrong-asset", "market: usdc", "market: pt"));
    }

    [Theory]
    [InlineData("pendle-full", "scalarRoot: 66.3915", "scalarRoot: 66.3915, maxYield: 20 %/yr")]
    [InlineData("exit-queue", "initialStake: 35581283 token", "initialStake: 1M token")]
    public void A_contradictory_initial_state_is_rejected(string name, string text, string replacement) =>
        Assert.Single(FindErrors(name, text, replacement));

    private static string GetPath(string name) => Path.Combine(Folder, name + ".yaml");

    private static double Parse(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static IReadOnlyList<Diagnostic> FindErrors(string name, string text, string replacement)
    {
        var campaign = File.ReadAllText(GetPath(name));
        Assert.Contains(text, campaign, StringComparison.Ordinal);
        var problems = new DiagnosticBag();
        var changed = campaign.Replace(text, replacement, StringComparison.Ordinal);
        CampaignFile.Read(changed, BuiltInComponents.Catalog, problems);
        return problems.Sorted();
    }
}
