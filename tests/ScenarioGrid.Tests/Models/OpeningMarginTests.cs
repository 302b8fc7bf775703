using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Models;

/// <summary>Tests that no kind opens a position below its maintenance margin.</summary>
/// <remarks>The position would be closed at once, and no later shock could cause a loss.</remarks>
public class OpeningMarginTests
{
    private const string Portfolio = "balanced-portfolio, router: pool, floor: 10 %, multiplier: 10";

    [Theory]
    [InlineData("pool-perpetuals, leverage: 50, maintenanceMargin: 5 %", false)]
    [InlineData("pool-perpetuals, leverage: 20, maintenanceMargin: 5 %", false)]
    [InlineData("pool-perpetuals, leverage: 50, maintenanceMargin: 1 %", true)]
    [InlineData("pool-perpetuals, leverage: 50, maintenanceMargin: 5 %, volume: 0 USD/d", true)]
    [InlineData("option-vault, surface: surface, sells: both, leverage: 6, maintenanceMargin: 9 %", false)]
    [InlineData("option-vault, surface: surface, sells: puts, leverage: 6, maintenanceMargin: 9 %", true)]
    [InlineData(Portfolio + ", leverageLimit: 8, maintenanceMargin: 20 %", false)]
    [InlineData(Portfolio + ", leverageLimit: 4, maintenanceMargin: 20 %", true)]
    [InlineData("portfolio-margin, surface: surface, router: pool, marginModel: cross, "
        + "standardInitialMargin: 5 %, standardMaintenanceMargin: 6 %", false)]
    public void The_initial_margin_must_cover_the_maintenance_margin(string keys, bool isValid)
    {
        var text = $$"""
            version: 1
            campaign: margin
            paths: 8
            scenario:
              horizon: 2h
              instances:
                eth: {kind: gbm-market}
                feed: {kind: push-feed, market: eth}
                pool: {kind: constant-product-venue, market: eth}
                surface: {kind: volatility-surface, market: eth}
                holder: {oracle: feed, kind: {{keys}}}
            """;
        var problems = new DiagnosticBag();

        var campaign = CampaignFile.Read(text, BuiltInComponents.Catalog, problems);

        Assert.True(isValid == campaign is not null, problems.ToString());
        Assert.Equal(!isValid, problems.ToString().Contains("maintenanceMargin", StringComparison.OrdinalIgnoreCase));
    }
}
