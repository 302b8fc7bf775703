using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The costs and benefits of moving from the current to the recommended configuration.</summary>
public sealed class CostsView(ReportData data) : SectionView<CostsSection, CostsView>("costs", "Costs")
{
    /// <summary>Number of years of benefit in the present value. This and the discount rate are assumptions.</summary>
    private const int BenefitYears = 5;
    private const double DiscountRate = 0.1;

    /// <summary>
    /// Shortest horizon for which a yearly benefit is computed. Scaling up a shorter one would assume that its crisis
    /// recurs several times a year.
    /// </summary>
    private const double MinHorizonYears = 0.9;

    public override string Title => "Costs and benefits";

    public override bool HasContent => data.Outcome.CostBenefits.Count > 0;

    public string Summary => DescribeNetBenefit() + DescribeBreakEven() + DescribePresentValue();

    public string CostTitle => $"mean cost over {Horizon}";

    public string RecommendationTitle => data.ChoiceName;

    public IEnumerable<CostRow> Costs => Total.Lines.Select(line => new CostRow(
        Prose.Capitalise(line.Cause), Figures.FormatDollars(line.From), Figures.FormatDollars(line.To),
        FormatChange(line.Increase)));

    /// <summary>The net benefit of changing each setting on its own.</summary>
    public IReadOnlyList<ChangeRow> SingleChanges =>
        field ??= [.. data.Outcome.CostBenefits.Skip(1).Select(CreateChangeRow)];

    private CostBenefit Total => data.Outcome.CostBenefits[0];

    private bool IsSignificant => Total.NetBenefit.Low > 0 || Total.NetBenefit.High < 0;

    private double HorizonSeconds => data.Campaign.Grid.Horizon;

    private string Horizon => Prose.Duration(HorizonSeconds);

    private static string FormatSigned(double value) =>
        (value < 0 ? "\u2212" : "+") + Figures.FormatDistance(value, Usd.Info);

    private static EstimateView FormatChange(Estimate change) =>
        new(FormatSigned(change.Value), $"{FormatSigned(change.Low)} to {FormatSigned(change.High)}");

    private ChangeRow CreateChangeRow(CostBenefit change) => new(
        ConfigurationText.DescribeDifferences(data, data.FindCell(change.To)!, data.FindCell(change.From)!),
        FormatChange(change.NetBenefit));

    private string DescribeNetBenefit()
    {
        var added = Figures.FormatDollars(Total.AddedCosts);
        var avoided = Figures.FormatDollars(Total.Savings);
        return $"Compared with the current configuration, the change adds {added} of expected costs over {Horizon} "
            + $"and avoids {avoided}." + (IsSignificant ? "" : " The net benefit is not statistically significant.");
    }

    private string DescribeBreakEven()
    {
        var isClearBenefit = Total.AddedCosts > 0 && Total.Savings > 2 * Total.AddedCosts;
        if (!isClearBenefit)
        {
            return "";
        }

        var ratio = QuantityFormat.Number(QuantityFormat.Rounded(Total.Savings / Total.AddedCosts, 2));
        return $" It breaks even if the avoided losses are {ratio} times rarer than simulated.";
    }

    private string DescribePresentValue()
    {
        var years = HorizonSeconds / Tick.SecondsPerYear;
        if (!IsSignificant || Total.NetBenefit.Value <= 0 || years < MinHorizonYears)
        {
            return "";
        }

        var value = PresentValue.Compute(DiscountRate, Enumerable.Repeat(Total.NetBenefit.Value / years, BenefitYears));
        var amount = Figures.FormatDollars(value);
        return $" It justifies a one-off cost of up to {amount}, the present value of "
            + $"{BenefitYears} years of net benefit at {Figures.Format(DiscountRate, Fraction.Info)}.";
    }

    public sealed record CostRow(string Cause, string Current, string Recommended, EstimateView Difference);

    public sealed record ChangeRow(string Change, EstimateView NetBenefit);
}
