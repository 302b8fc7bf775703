using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Loading;

public partial class CrisisLibraryTests
{
    /// <summary>The values of the key <c>id</c> in the data files of the built-in crises.</summary>
    private static readonly string[] ExpectedIds =
    [
        "S1", "S2", "S3", "S4", "S5", "S6", "S7", "S8", "A1", "A2", "A3", "B1", "B2", "B3", "O1a", "O1b", "O1c", "O2a",
        "O2b", "O2c", "O2d", "O2e", "O2f", "G1", "L1", "D1",
    ];

    public static TheoryData<string> Names => [.. CrisisLibrary.All.Select(c => c.Name)];

    [Fact]
    public void Every_crisis_appears_once_and_has_a_description_and_a_source()
    {
        Assert.Equal(ExpectedIds.Order(StringComparer.Ordinal),
            CrisisLibrary.All.Select(c => c.Id).Order(StringComparer.Ordinal));
        Assert.All(CrisisLibrary.All, c => Assert.True(c.Description.Length > 40 && c.Source.Length > 5, c.Name));
        Assert.All(CrisisLibrary.All, c => Assert.True(c.Description.EndsWith('.') && c.Source.EndsWith('.'), c.Name));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_role_is_used_by_at_least_one_event(string name)
    {
        var crisis = CrisisLibrary.Find(name)!;
        Assert.All(crisis.Roles, r => Assert.Contains(crisis.Events, p => p.Roles.Contains(r.Name)));
        Assert.All(crisis.Events, p => Assert.NotEmpty(p.Roles));
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Names))]
    public void A_crisis_changes_the_results_unless_its_severity_is_0(string name)
    {
        var crisis = CrisisLibrary.Find(name)!;
        var roles = string.Join(", ", crisis.Roles.Select(r => $"{r.Name}: {GetInstanceFor(crisis, r.Name)}"));
        var campaign = Read($"    - {{at: 2h, crisis: {name}, name: it, {roles}}}");
        Assert.Equal(crisis.Events.Count, campaign.Shocks.Count + campaign.Instances.Count(i => i.Kind.IsAttack));
        Assert.All(campaign.Shocks, s => Assert.StartsWith("it-", s.Name, StringComparison.Ordinal));

        var unstressed = Statistics(Read(""));
        var stressed = Statistics(campaign);
        var disabled = Statistics(Read($"    - {{at: 2h, crisis: {name}, name: it, severity: 0, {roles}}}"));
        Assert.All(unstressed, m => Assert.Equal(m.Value, disabled[m.Key]));
        Assert.All(
            disabled.Where(m => m.Key.EndsWith(".cost", StringComparison.Ordinal)), m => Assert.Equal(0, m.Value));
        Assert.Contains(stressed, m => m.Value != disabled[m.Key]);
    }

    [Fact]
    public void Events_with_unassigned_roles_are_omitted()
    {
        var campaign = Read("    - {at: 1h, crisis: black-thursday-2020, eth: eth}");

        Assert.Equal(["price-path", "whipsaw", "correlation"], campaign.Shocks.Select(s => s.Kind.Name));
        Assert.All(campaign.Shocks, s => Assert.Equal("eth", s.Target));
    }

    [Fact]
    public void A_role_can_be_assigned_to_several_instances()
    {
        var campaign = Read("    - {at: 1h, crisis: ftx-2022, venues: [pool, book]}", "10d");

        Assert.Equal(["pool", "book"], campaign.Shocks.Select(s => s.Target));
        Assert.Equal(3600 + 2 * 86_400, StressTimes.Of(campaign).Of(campaign.Shocks[1].Name).Onset);
    }

    /// <summary>Compares a role's stress input, some hours after the onset, with the published value.</summary>
    [Theory]
    [InlineData("black-thursday-2020", "dai", 24, 1.10, 1e-9)]
    [InlineData("may-2021", "eth", 14, 0.5797, 1e-4)]
    [InlineData("ust-luna-2022", "ust", 36, 0.9857, 1e-4)]
    [InlineData("ust-luna-2022", "ust", 84, 0.6, 0.01)]
    [InlineData("ust-luna-2022", "ust", 108, 0.2998, 1e-4)]
    [InlineData("ust-luna-2022", "luna", 120, 0.69 / 80, 1e-4)]
    [InlineData("oracle-floor-2022", "luna", 24, 0.01, 1e-9)]
    [InlineData("steth-2022", "steth", 12, 0.98, 1e-9)]
    [InlineData("steth-2022", "steth", 36, 0.953, 1e-3)]
    [InlineData("steth-2022", "steth", 36 * 24, 0.94, 1e-3)]
    [InlineData("steth-2022", "pools", 36 * 24, 0.135, 0.005)]
    [InlineData("liquidity-flight-2022", "pools", 36 * 24, 0.135, 0.005)]
    [InlineData("liquidity-flight-2022", "books", 90 * 24, 0.60, 0.01)]
    [InlineData("ftx-2022", "sol", 7 * 24, 0.4, 1e-9)]
    [InlineData("ftx-2022", "ftt", 7 * 24, 0.1, 1e-9)]
    [InlineData("ftx-2022", "venues", 5 * 24, 0.43, 0.01)]
    [InlineData("ftx-2022", "venues", 92 * 24, 0.60, 0.01)]
    [InlineData("usdc-2023", "usdc", 32, 0.87, 1e-9)]
    [InlineData("usdc-2023", "dai", 32, 0.88, 1e-9)]
    [InlineData("usdc-2023", "frax", 32, 0.885, 1e-9)]
    [InlineData("usdc-2023", "usdt", 32, 1.06, 1e-9)]
    [InlineData("usdc-2023", "usdc", 24 + 60, 1, 0.005)]
    [InlineData("october-2025", "btc", 40.0 / 60, 0.86, 1e-9)]
    [InlineData("october-2025", "eth", 40.0 / 60, 0.84, 1e-9)]
    [InlineData("october-2025", "sol", 40.0 / 60, 0.69, 1e-9)]
    [InlineData("october-2025", "alts", 40.0 / 60, 0.20, 1e-9)]
    [InlineData("october-2025", "usde", 40.0 / 60, 0.65, 1e-9)]
    [InlineData("october-2025", "venues", 40.0 / 60, 0.02, 0.005)]
    [InlineData("otherside-2022", "chain", 1, 40, 1e-9)]
    public void Stress_inputs_reach_the_published_values_at_the_published_times(
        string name, string role, double hours, double expected, double tolerance)
    {
        var target = GetInstanceFor(CrisisLibrary.Find(name)!, role);
        var campaign = Read($"    - {{crisis: {name}, {role}: {target}}}", "40d");
        var times = StressTimes.Of(campaign);
        var logMultiple = 0.0;
        foreach (var shock in campaign.Shocks.Where(s => hours * 3600 >= times.Of(s.Name).Onset
            && s.Kind.Shock!.StressInput is "logShift" or "liquidityMultiple" or "demandMultiple"))
        {
            var seconds = hours * 3600 - times.Of(shock.Name).Onset;
            var value = shock.Kind.CreateShock(shock.Values).ValueAt(seconds, 1);
            logMultiple += shock.Kind.Shock!.StressInput == "logShift" ? value : Math.Log(value);
        }

        Assert.Equal(expected, Math.Exp(logMultiple), tolerance);
    }

    [Fact]
    public void An_incomplete_crisis_file_is_rejected() =>
        Assert.Throws<FormatException>(() => CrisisLibrary.Parse("x.yaml", "id: X\ndescription: y\n"u8.ToArray()));

    /// <summary>Returns the name of an instance that suits a role, judging by the first event that uses it.</summary>
    private static string GetInstanceFor(Crisis crisis, string role)
    {
        var entry = crisis.Events.First(p => p.Roles.Contains(role)).Entry;
        var slot = entry.Entries.First(e => e.Value is SpecScalar s && s.Text == role).Key;
        return slot switch
        {
            "market" => "eth",
            "chain" => "ethereum",
            "venue" => "pool",
            "lending" => "vaults",
            _ => role == "bridge" ? "bridge" : "twap",
        };
    }

    /// <summary>Runs a campaign and returns the statistics of all measures by name.</summary>
    private static Dictionary<string, double> Statistics(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]);
        runner.Advance(long.MaxValue / 2);
        var result = Assert.Single(runner.TakeResults());
        Assert.Null(result.Error);
        return campaign.Measures.SelectMany((m, i) => campaign.Statistics.Select((s, k) => (Name: $"{s} of {m.Name}",
            result.At(i, k, campaign.Statistics.Count).Value))).ToDictionary(m => m.Name, m => m.Value);
    }

    private static Campaign Read(string stress, string horizon = "12h")
    {
        return TestCampaigns.Parse($$"""
            version: 1
            campaign: crisis
            seed: 1
            paths: 8
            scenario:
              horizon: {{horizon}}
              tick: 10m
              instances:
                eth: {kind: merton-jump-market}
                ethereum: {kind: proof-of-stake-chain, market: eth}
                pool: {kind: constant-product-venue, market: eth, chain: ethereum}
                book: {kind: constant-product-venue, market: eth, chain: ethereum}
                twap: {kind: twap-oracle, venue: pool}
                vaults: {kind: cdp-lending, oracle: twap, router: pool, chain: ethereum, policy: top-up}
                bridge: {kind: multisig-bridge, chain: ethereum, limit: both,
                  dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            {{(stress.Length > 0 ? "  stress:" : "")}}
            {{stress}}
            """);
    }
}
