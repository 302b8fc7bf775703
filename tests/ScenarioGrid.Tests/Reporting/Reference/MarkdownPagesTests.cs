using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Tests.Reporting.Reference;

public class MarkdownPagesTests
{
    private static readonly IReadOnlyDictionary<string, string> Pages =
        MarkdownPages.RenderAll(BuiltInComponents.Catalog);

    [Fact]
    public void A_page_has_equations_parameters_measures_and_reference_cases()
    {
        var page = Pages["merton-jump-market.md"];

        Assert.Contains("[market price](mechanisms.md#market-price)", page, StringComparison.Ordinal);
        var shared = Pages["mechanisms.md"].Split("\n## ")
            .Single(section => section.StartsWith("Market price\n", StringComparison.Ordinal));
        Assert.Contains("price = spot * exp(x + logShift + swing)", shared, StringComparison.Ordinal);
        Assert.DoesNotContain("## Ports", page, StringComparison.Ordinal);
        Assert.Contains("| jumpIntensity |", page, StringComparison.Ordinal);
        Assert.Contains("| drawdown |", page, StringComparison.Ordinal);

        // E10 is the id of one of this model's reference cases in src/ScenarioGrid.Models/References.
        Assert.Contains("| E10 |", page, StringComparison.Ordinal);
    }

    [Fact]
    public void The_index_links_every_page() =>
        Assert.All(Pages.Keys.Where(k => k != "README.md"), k =>
            Assert.Contains($"]({k})", Pages["README.md"], StringComparison.Ordinal));
}
