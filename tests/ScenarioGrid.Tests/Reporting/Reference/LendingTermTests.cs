using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Tests.Reporting.Reference;

/// <summary>The pages of the terms that risk proposals use.</summary>
public sealed class LendingTermTests
{
    private static readonly Glossary Glossary = new(BuiltInComponents.Catalog);

    [Theory]
    [InlineData("slope1", ".rateSlope=")]
    [InlineData("slope2", ".rateSlopeHigh=")]
    [InlineData("kink", ".rateKink=")]
    [InlineData("e-mode", "modes.NAME.threshold=")]
    [InlineData("isolation mode", "modes.NAME.debtCap=")]
    [InlineData("supply cap", ".supplyCap=")]
    [InlineData("freeze", ".frozen=")]
    [InlineData("open credit", "lending.openCredit.")]
    [InlineData("liquidatableAtOnce", "lending.liquidatableAtOnce")]
    [InlineData("CAPO", "exchange-rate-oracle")]
    [InlineData("Umbrella", "safetyStake")]
    public void A_term_has_its_syntax_and_the_limits_of_its_model(string term, string syntax)
    {
        var summary = Glossary.Find(term)?.Summary;

        Assert.Contains(syntax, summary, StringComparison.Ordinal);
        Assert.Contains("not modelled", summary, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_exact_figure_has_a_page_under_its_name_and_its_label() => Assert.All(ReserveFigure.All, figure =>
    {
        Assert.Contains($"lending.{figure.Name}.", Glossary.Find(figure.Name)?.Summary, StringComparison.Ordinal);
        Assert.Contains($"lending.{figure.Name}.", Glossary.Find(figure.Label)?.Summary, StringComparison.Ordinal);
    });
}
