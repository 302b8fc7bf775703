using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Analysis.Exposure.ProposedChange;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The notes on how a simulation filled the caps that a proposal changes.</summary>
internal sealed class FillNotes(ReportData data, ProposedChange change)
{
    /// <summary>States to how much debt the lenders' caps were filled, or why they were not.</summary>
    public IEnumerable<TextNote> DescribeFill()
    {
        var lenders = data.Campaign.Instances.Index().Where(entry => entry.Item.FilledCaps.Any()
            || change.Axes.Any(axis => axis.HasOwner(entry.Item.Name) && IsCap(axis))).ToList();

        // One note for each lender would crowd out the description of the simulation.
        var unfilled = new ScenarioPlan(data.Plan.Campaign.WithoutFilledCaps());
        foreach (var alike in lenders.GroupBy(lender => Describe(lender.Index, unfilled)))
        {
            double GetTotal(EvaluatedCell cell) => alike.Sum(lender => GetDebt(data.Plan, cell, lender.Index));
            var (today, then) = BookFigures.FormatPair(GetTotal(change.Current), GetTotal(change.Proposal), Usd.Info);
            var amounts = today == then
                ? $"{today} under both terms"
                : $"{today} under the current terms and {then} under the proposed";
            var owners = lenders.Count > 1 ? $" of {NameLenders([.. alike.Select(lender => lender.Item.Name)])}" : "";
            var size = alike.All(holder => HasLoans(holder.Item)) ? "debt" : "exposure";
            yield return new TextNote("Caps", $"{alike.Key} The simulated {size}{owners} is {amounts}.");
        }
    }

    /// <summary>Returns the exposure to new deposits that borrow more dollars than today's do.</summary>
    public IEnumerable<TextNote> DescribeDollarLoans()
    {
        if (change.RiskierLoans is not [var (largest, amount, ltv), ..] all)
        {
            return [];
        }

        string GetLender(ChangedAsset asset) => change.Books.First(b => b.Comparison == asset.Comparison).Lender.Name;
        string[] lenders = [.. all.Select(entry => GetLender(entry.Asset)).Distinct()];
        var hasSeveral = data.Campaign.Instances.Count(spec => spec.Kind.Family == Family.Lending) > 1;
        var place = hasSeveral ? $" at {lenders[0]}" : "";
        var others = lenders.Length > 1 ? $" Such loans are also possible at {NameLenders(lenders[1..])}." : "";
        var text = $"New {largest.Name}{place} is simulated as borrowing like today's. It could instead borrow "
            + $"{Figures.FormatDollars(amount)} in dollars at an LTV of {Figures.Format(ltv, Fraction.Info)}. "
            + $"That exceeds its collateral after a fall of {Figures.Format(1 - ltv, Fraction.Info)}.";
        return [new TextNote("Riskier loans", text + others)];
    }

    private static bool IsCap(Axis axis) =>
        axis.Members.All(member => member.Setting?.RiskTerm is { IsBound: true, BookTerm: not null });

    /// <summary>Returns true if an instance declares a cap as a term of a book of loans.</summary>
    private static bool HasLoans(InstanceSpec instance) =>
        instance.Kind.Parameters.Any(parameter => parameter.RiskTerm is { IsBound: true, BookTerm: not null });

    private static string NameLenders(string[] names) =>
        names.Length > 2 ? Prose.Count(names.Length, "lender") : Prose.List(names);

    private string Describe(int lender, ScenarioPlan unfilled)
    {
        var spec = data.Campaign.Instances[lender];
        var plan = data.Plan;
        bool HasCap(EvaluatedCell cell) => spec.Kind.Parameters.Zip(plan.GetParameterValues(lender, cell.Settings))
            .Any(cap => cap.Second < Quantity.None && spec.Fills(cap.First.Name));

        EvaluatedCell[] cells = [change.Current, change.Proposal];
        var grows = cells.Any(cell => !Axis.IsSame(GetDebt(unfilled, cell, lender), GetDebt(plan, cell, lender)));
        var added = HasLoans(spec) ? "loans" : "positions";
        var filling = grows switch
        {
            true when change.Assets.Any(asset => asset.IsListing) => "New accounts fill the cap at the maximum LTV.",
            true when !HasLoans(spec) => "New positions fill the caps that the campaign sets.",
            true => "Today's loans grow at the same health factors until the caps are full.",
            _ when !spec.FilledCaps.Any() => "The campaign does not fill the caps.",
            _ => cells.Any(HasCap) ? $"The caps add no {added}." : "There is no cap to fill.",
        };
        var uncapped = cells.Where(cell => !HasCap(cell)).ToList() is [var open]
            ? $" The {data.GetRole(open).ToLowerInvariant()} terms have no cap to fill."
            : "";

        return filling + uncapped;
    }
}
