using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public class PathCountTests
{
    [Theory]
    [InlineData("paths: 40k\nrareEvent: eth.price falls", "UNKNOWN_KEY")]
    [InlineData("paths: {from: 512, to: 40k}", "SHAPE")]
    public void A_campaign_can_only_ask_for_a_number_of_ordinary_paths(string lines, string code) =>
        Assert.Equal(code, Assert.Single(FindProblems(lines)).Code);

    [Fact]
    public void A_limit_of_one_in_ten_thousand_asks_for_tens_of_thousands_of_paths()
    {
        // The smallest n for which 0.9999^n is below 2.5 % is 36,887.
        var warning = Assert.Single(FindProblems("paths: 4096"));

        Assert.Equal("PATHS", warning.Code);
        Assert.Contains("36887", warning.Message, StringComparison.Ordinal);
        Assert.Empty(FindProblems("paths: 36887"));
    }

    private static Diagnostic[] FindProblems(string lines)
    {
        var text = $$"""
            version: 1
            campaign: path-count
            scenario: {horizon: 1d, instances: {eth: {kind: gbm-market} } }
            limits: [eth.drawdown.prob < 0.01 %]
            {{lines}}
            """;
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        return [.. problems.Sorted(), .. problems.Warnings];
    }
}
