using System.Net;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>
/// The web pages that document kinds, crises and statistics, and the cluster page when there is no cluster.
/// </summary>
public sealed partial class ReferencePageTests : IAsyncLifetime
{
    private PageSite _site = null!;

    private static IEnumerable<string> Kinds =>
        BuiltInComponents.Catalog.Components.Keys.Concat(BuiltInComponents.Catalog.Shocks.Keys);

    public async Task InitializeAsync() => _site = await PageSite.StartAsync();

    public async Task DisposeAsync() => await _site.DisposeAsync();

    [Fact]
    [Trait("Length", "Long")]
    public async Task Every_entry_is_listed_and_has_a_page()
    {
        var all = await _site.Client.GetStringAsync("/reference");
        foreach (var name in Kinds.Concat(CrisisLibrary.All.Select(c => c.Name)).Concat(StatisticCatalog.Names))
        {
            Assert.Contains($"<a href=\"/reference/{name}\">", all, StringComparison.Ordinal);
            Assert.Contains($"<h1>{name}</h1>", await _site.Client.GetStringAsync($"/reference/{name}"),
                StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_page_links_to_related_kinds_and_examples()
    {
        var page = await _site.Client.GetStringAsync("/reference/twap-oracle");

        // A kind that fits its slot, a kind that can use it, and an example.
        Assert.Contains("href=\"/reference/constant-product-venue\"", page, StringComparison.Ordinal);
        Assert.Contains("href=\"/reference/cdp-lending\"", page, StringComparison.Ordinal);
        Assert.Contains("href=\"/what-if?source=example%2Foracle-window\"", page, StringComparison.Ordinal);
        Assert.Contains("twap: {kind: twap-oracle, venue: pool", page, StringComparison.Ordinal);
        Assert.Contains("<tr id=\"window\">", page, StringComparison.Ordinal);
        Assert.Contains("/what-if?source=example%2Foracle-window", await _site.Client.GetStringAsync("/reference/es99"),
            StringComparison.Ordinal);
        Assert.Contains("href=\"/reference/gas-demand\"", await _site.Client.GetStringAsync(
            "/reference/black-thursday-2020"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_query_in_the_URL_filters_the_entries()
    {
        var found = await _site.Client.GetStringAsync("/reference?text=Unpaid+bills");

        Assert.Contains("/reference/council-treasury", found, StringComparison.Ordinal);
        Assert.DoesNotContain("/reference/twap-oracle\"", found, StringComparison.Ordinal);
        Assert.Contains("No entry matches '&lt;b&gt;'", (await _site.Client.GetStringAsync("/reference?text=<b>"))
            .Replace("&#39;", "'", StringComparison.Ordinal), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_misspelt_name_gets_a_suggestion()
    {
        var missing = await _site.Client.GetAsync("/reference/twapp-oracle");

        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
        Assert.Contains("twap-oracle", await missing.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_cluster_the_page_explains_how_to_start_one()
    {
        Assert.Contains(
            "scenariogrid cluster up", await _site.Client.GetStringAsync("/cluster"), StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"/cluster\"", await _site.Client.GetStringAsync("/"), StringComparison.Ordinal);
    }
}
