using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Renames;

/// <summary>Overrides of a campaign file that uses old names.</summary>
public class RenamedOverrideTests
{
    private const string Text = """
        version: 1
        campaign: old-names
        seed: 1
        paths: 8
        scenario:
          horizon: 2d
          tick: 6h
          instances:
            limits: {kind: gbm-market, spot: 3000 USD}
            pool: {kind: constant-product-venue, market: limits}
            first: {kind: multisig-bridge, market: limits}
            second: {kind: multisig-bridge, market: limits}
          stress:
            - {at: 0s, attack: bridge-key-compromise, target: first, effort: 3 /yr}
            - {at: 0s, attack: loot-sale, target: first, market: limits, venue: pool}
            - {at: 1d, attack: loot-sale, target: second, market: limits, venue: pool}
            - {name: rare, at: 1d, shock: price-jump, market: limits}
        objectives:
          robustness: minimise first.stolen.mean
        thresholds:
          - first.stolen.mean < 1M USD
        """;

    [Theory]
    [InlineData("rare.at=12h")]
    [InlineData("limits.spot=20 USD")]
    [InlineData("loot-sale.at=6h")]
    public void An_override_that_was_valid_before_the_renames_is_still_valid(string change) =>
        Assert.Empty(FindErrors(Text, change));

    [Fact]
    public void An_old_parameter_name_can_be_set_by_the_position_of_its_entry() => Assert.Empty(
        FindErrors(Text.Replace("loot-sale", "stolen-funds-sale"), "scenario.stress[0].effort=5 /yr"));

    [Fact]
    public void An_override_that_would_renumber_entries_with_an_old_kind_name_is_rejected() =>
        Assert.Equal(["OVERRIDE"], FindErrors(Text, "loot-sale.enabled=false"));

    [Fact]
    public void Two_attacks_with_the_same_name_are_reported() => Assert.Equal(
        ["DUPLICATE_NAME"], FindErrors(Text.Replace("attack: loot-sale", "name: sale, attack: loot-sale")));

    private static string[] FindErrors(string text, params string[] overrides)
    {
        var problems = new DiagnosticBag();
        var root = (SpecMap)SpecReader.Read("old.yaml", Encoding.UTF8.GetBytes(text), problems)!;
        CampaignOverrides.Read("old.yaml", root, overrides, BuiltInComponents.Catalog, problems);
        return [.. problems.Sorted().Select(problem => problem.Code)];
    }
}
