using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using static ScenarioGrid.Reporting.Summary.ProposedChange;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The notes on how a simulation filled the caps that a proposal changes.</summary>
internal sealed class FillNotes(ReportData data, ProposedChange change)
{
    /// <summary>The ratio of possible to simulated dollar loans from which they deserve a caveat (assumed).</summary>
    private const double MaterialRatio = 1.25;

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
        var raised = change.Assets.Where(asset => asset.Proposed.SupplyRoom > asset.Current.SupplyRoom)
            .Where(asset => asset.Current is { ListedSupply: > 0, Asset.Factor: not BookAsset.DollarFactor });
        var riskier =
            from asset in raised
            let loans = FindDollarLoans(asset)
            let debt = loans.Sum(loan => loan.Value)
            where debt < Quantity.None && debt > MaterialRatio * GetSimulatedDollarDebt(asset)
            orderby debt descending
            select (Asset: asset, Debt: debt, Ltv: loans[0].Mode.LoanToValue);
        if (riskier.ToList() is not [var (largest, amount, ltv), ..] all)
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

    /// <summary>Returns the open credit of an asset if only dollars are lent.</summary>
    private static IReadOnlyList<OpenLoan> FindDollarLoans(ChangedAsset asset)
    {
        var book = asset.Comparison.Proposed.Book;
        var assets = book.Assets.Select(a => a.Factor == BookAsset.DollarFactor ? a : a with { BorrowCap = 0 });
        var reserves = BookReserves.Get(book with { Assets = [.. assets] });
        return OpenLoan.Find(reserves, reserves.All[asset.Index]);
    }

    /// <summary>Returns the dollars that new deposits owe if they borrow like the existing ones.</summary>
    private static double GetSimulatedDollarDebt(ChangedAsset asset)
    {
        var book = asset.Comparison.Proposed.Book;
        double[] prices = [.. book.Assets.Select(a => a.Factor == BookAsset.DollarFactor ? a.Price : 0)];
        var today = Pledge.Find(book, asset.Index).Where(pledge => pledge.DebtBacked > 0)
            .Sum(pledge => pledge.DebtBacked * book.Evaluate(pledge.Account, prices).Debt / pledge.Total.Debt);
        return asset.Proposed.SupplyRoom is < Quantity.None and var room ? today * room / asset.Proposed.Supplied : 0;
    }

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
