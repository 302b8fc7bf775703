using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests of names that occur twice in a campaign file.</summary>
public class NameCollisionTests
{
    private const string Text = """
        version: 1
        campaign: names
        seed: 1
        paths: 8
        scenario:
          horizon: 2d
          tick: 6h
          instances:
            limits: {kind: gbm-market, spot: 3000 USD}
            pool: {kind: constant-product-venue, market: limits}
            first: {kind: multisig-bridge, market: limits, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
            second: {kind: multisig-bridge, market: limits, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
          stress:
            - {at: 0s, shock: key-compromise, target: first}
            - {at: 0s, attack: stolen-funds-sale, target: first, market: limits, venue: pool}
            - {at: 1d, attack: stolen-funds-sale, target: second, market: limits, venue: pool}
        objectives:
          robustness: minimise first.stolen.mean
        limits:
          - first.stolen.mean < 1M USD
        """;

    [Fact]
    public void An_instance_that_is_named_like_a_section_can_be_overridden() =>
        Assert.Empty(FindErrors(Text, "limits.spot=20 USD"));

    [Fact]
    public void Two_attacks_with_the_same_name_are_reported() => Assert.Equal(
        ["DUPLICATE_NAME"], FindErrors(Text.Replace("attack: stolen", "name: sale, attack: stolen")));

    private static string[] FindErrors(string text, params string[] overrides)
    {
        var problems = new DiagnosticBag();
        var root = (SpecMap)SpecReader.Read("names.yaml", Encoding.UTF8.GetBytes(text), problems)!;
        CampaignOverrides.Read("names.yaml", root, overrides, BuiltInComponents.Catalog, problems);
        return [.. problems.Sorted().Select(problem => problem.Code)];
    }
}
