using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Renames;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Engine.Renames;

public class RenameTableTests
{
    private const string Bridge = """
        version: 1
        campaign: names
        paths: 8
        scenario:
          horizon: 2h
          tick: 10m
          instances:
            chain: {kind: proof-of-stake-chain}
            bridge: {kind: multisig-bridge, chain: chain, race: 2}
        sweep: {bridge.hole: [last-ones, everybody]}
        """;

    private static readonly ComponentKind[] Kinds =
        [.. BuiltInComponents.Catalog.Components.Values, .. BuiltInComponents.Catalog.Shocks.Values];

    [Fact]
    public void Every_new_name_exists_and_no_old_name_is_still_in_use()
    {
        RenameScope[] scopes = [RenameScope.Kind, RenameScope.Parameter, RenameScope.Choice, RenameScope.Measure];
        foreach (var rename in RenameTable.All.Where(r => scopes.Contains(r.Scope) && r.NewName != "totalCost"))
        {
            foreach (var names in rename.Owners.Select(owner => GetNames(rename.Scope, owner).ToList()))
            {
                Assert.Contains(rename.NewName, names);
                Assert.DoesNotContain(rename.OldName, names);
            }
        }
    }

    [Fact]
    public void The_documentation_lists_exactly_the_table()
    {
        var rows = RenameTable.All.Select(r =>
            $"| {r.Scope.ToString().ToLowerInvariant()} | `{r.OldName}` | `{r.NewName}` | "
            + $"{string.Join(", ", r.Owners)} |");
        var lines = File.ReadAllLines(Path.Combine(Corpus.Root, "docs", "reference", "renamed.md"));
        Assert.Equal(rows, lines.Where(line => line.StartsWith("| ", StringComparison.Ordinal)).Skip(1));
    }

    [Theory]
    [InlineData(typeof(WellKnownNames.Kinds))]
    [InlineData(typeof(WellKnownNames.Ports))]
    [InlineData(typeof(WellKnownNames.Parameters))]
    [InlineData(typeof(WellKnownNames.Slots))]
    public void Every_well_known_name_exists_in_the_built_in_catalog(Type group)
    {
        var names = Kinds.SelectMany(kind => group.Name switch
        {
            nameof(WellKnownNames.Kinds) => [kind.Name],
            nameof(WellKnownNames.Ports) => kind.Ports.Where(p => p.Kind != LaneKind.Input).Select(p => p.Name),
            nameof(WellKnownNames.Parameters) => kind.Parameters.Select(p => p.Name),
            _ => kind.Slots.Select(s => s.Name),
        });
        Assert.Empty(group.GetFields().Select(field => (string)field.GetRawConstantValue()!).Except(names));
    }

    [Theory]
    [InlineData("custody-proofs")]
    [InlineData("flagship")]
    [InlineData("gamma-hedge")]
    [InlineData("rare-theft")]
    public void A_file_with_old_names_defines_the_same_campaign_as_its_new_version(string example)
    {
        var old = Bind(TestCampaigns.ReadCase($"old-names/{example}"), new DiagnosticBag())!;
        var current = TestCampaigns.Parse(File.ReadAllText(ExampleFiles.Paths[example]));
        Assert.Contains(old.Warnings, warning => warning.Code == Rename.WarningCode);
        Assert.Equal(current.Instances.SelectMany(i => i.Values), old.Instances.SelectMany(i => i.Values));
        Assert.Equal(current.Measures.Select(m => m.Name), old.Measures.Select(m => m.Name));
        Assert.Equal(current.Sweep.Axes.Select(a => a.Name), old.Sweep.Axes.Select(a => a.Name));
        Assert.Equal(current.StressCases.Axes.Select(a => a.Name), old.StressCases.Axes.Select(a => a.Name));
        Assert.Equal(current.Objectives, old.Objectives);
        Assert.Equal(current.Limits, old.Limits);
        Assert.Equal(current.RareEvent, old.RareEvent);
    }

    [Fact]
    public void Each_old_name_causes_one_warning_at_its_line() =>
        Assert.Equal([9, 10, 10, 10], Bind(Bridge, new DiagnosticBag())!.Warnings.Select(warning => warning.Line));

    [Theory]
    [InlineData("limits: []\nthresholds: []")]
    [InlineData("current: {bridge.race: 1, bridge.runMultiplier: 2}")]
    public void An_old_name_next_to_its_new_name_is_an_error(string lines)
    {
        var problems = new DiagnosticBag();
        Assert.Null(Bind($"{Bridge}\n{lines}", problems));
        Assert.Equal("DUPLICATE_KEY", Assert.Single(problems.Sorted()).Code);
    }

    [Theory]
    [InlineData("race", "runMultiplier")]
    [InlineData("runMultiplier", "race")]
    public void An_override_replaces_a_value_that_the_file_sets_under_the_other_name(string inFile, string inOverride)
    {
        var text = Bridge.Replace("race", inFile, StringComparison.Ordinal);
        var campaign = Bind(text, new DiagnosticBag(), $"bridge.{inOverride}=3")!;
        var bridge = campaign.Instances.Single(i => i.Name == "bridge");
        Assert.Equal(3, bridge.Values[bridge.Kind.IndexOf("runMultiplier")]);
    }

    [Fact]
    public void A_cell_filter_accepts_old_names() => Assert.Equal(
        ["sweep.bridge.lossAllocation=[pro-rata]"],
        CellFilter.CreateOverrides(Bind(Bridge, new DiagnosticBag())!, ["bridge.hole=everybody"], new DiagnosticBag()));

    private static Campaign? Bind(string text, DiagnosticBag problems, params string[] overrides) => CampaignSource
        .Open("campaign.yaml", Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, problems)
        ?.Bind(overrides, problems);

    private static IEnumerable<string> GetNames(RenameScope scope, string owner)
    {
        var parts = owner.Split('.');
        var kind = Array.Find(Kinds, k => k.Name == parts[0]);
        return scope switch
        {
            RenameScope.Kind => Kinds.Select(k => k.Name),
            RenameScope.Parameter => kind!.Parameters.Select(p => p.Name),
            RenameScope.Choice => kind!.Parameters[kind.IndexOf(parts[1])].Choices!,
            _ => kind!.Ports.Select(p => p.Name),
        };
    }
}
