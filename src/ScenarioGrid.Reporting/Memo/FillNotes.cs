using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reserves;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The notes on how a simulation filled the caps that a proposal changes.</summary>
internal sealed class FillNotes(MemoContext context, ProposedChange change)
{
    /// <summary>The ratio of possible to simulated dollar loans from which they deserve a caveat (assumed).</summary>
    private const double MaterialRatio = 1.25;

    /// <summary>States to how much debt each lender's caps were filled, or why they were not.</summary>
    public IEnumerable<MemoNote> DescribeFill()
    {
        var lenders = context.Campaign.Instances.Index().Where(entry => entry.Item.FilledCaps.Any()
            || change.Axes.Any(axis => axis.HasOwner(entry.Item.Name) && CapSweep.IsCap(axis))).ToList();

        // One note for each lender would crowd out the description of the simulation.
        var notes = lenders.OrderByDescending(entry => change.Books is [var main, ..] && main.Lender == entry.Item)
            .Select(e => new MemoNote("Caps", (lenders.Count > 1 ? $"{e.Item.Name}: " : "") + Describe(e.Index)));
        return notes.Select((note, index) => index == 0 ? note : note with { Rank = CaveatRank.Background });
    }

    /// <summary>Returns the exposure to new deposits that borrow more dollars than today's do.</summary>
    public IEnumerable<MemoNote> DescribeDollarLoans()
    {
        var raised = change.Assets.Where(asset => asset.Proposed.SupplyRoom > asset.Current.SupplyRoom)
            .Where(asset => asset.Current is { ListedSupply: > 0, Asset.Factor: not BookAsset.DollarFactor });
        foreach (var (asset, loans) in raised.Select(asset => (asset, FindDollarLoans(asset))))
        {
            var debt = loans.Sum(loan => loan.Value);
            if (debt < Quantity.None && debt > MaterialRatio * GetSimulatedDollarDebt(asset))
            {
                var ltv = loans[0].Mode.LoanToValue;
                var text = $"New {asset.Name} is simulated as borrowing like today's. It could instead borrow "
                    + $"{Figures.FormatDollars(debt)} in dollars at an LTV of {Figures.Format(ltv, Fraction.Info)}. "
                    + $"That exceeds its collateral after a fall of {Figures.Format(1 - ltv, Fraction.Info)}.";
                var rank = change.Proposal.Verdict == Verdict.Fail ? CaveatRank.Scope : CaveatRank.Contradiction;
                return [new MemoNote("Riskier loans", text) { Rank = rank }];
            }
        }

        return [];
    }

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

    private string Describe(int lender)
    {
        var spec = context.Campaign.Instances[lender];
        var plan = context.Data.Plan;
        var unfilled = new ScenarioPlan(plan.Campaign.WithoutFilledCaps());
        double GetDebt(ScenarioPlan of, EvaluatedCell cell) => new CaseExposure(of, cell.Settings).GetLargest([lender]);

        // The switch "assets.WETH.fillSupplyCap" belongs to the cap "assets.WETH.supplyCap".
        var caps = spec.FilledCaps.Select(name => name.Replace("fill", "", StringComparison.Ordinal)).ToList();
        bool IsFilled(string name) => caps.Exists(cap => name.EndsWith(cap, StringComparison.OrdinalIgnoreCase));
        bool HasCap(EvaluatedCell cell) => spec.Kind.Parameters.Zip(plan.GetParameterValues(lender, cell.Settings))
            .Any(cap => !cap.First.IsSwitch && cap.Second < Quantity.None && IsFilled(cap.First.Name));

        EvaluatedCell[] cells = [change.Current, change.Proposal];
        var debts = Array.ConvertAll(cells, cell => GetDebt(plan, cell));
        var grows = cells.Zip(debts).Any(pair => !Axis.IsSame(GetDebt(unfilled, pair.First), pair.Second));
        var filling = grows switch
        {
            true when change.Assets.Any(asset => asset.IsListing) => "New accounts fill the cap at the maximum LTV.",
            true => "Today's loans grow at the same health factors until the caps are full.",
            _ when caps.Count == 0 => "The campaign does not fill the caps.",
            _ => cells.Any(HasCap) ? "The caps add no loans." : "There is no cap to fill.",
        };
        var uncapped = cells.Where(cell => !HasCap(cell)).ToList() is [var open]
            ? $" The {context.GetRole(open).ToLowerInvariant()} terms have no cap to fill."
            : "";

        var (current, proposed) = BookFigures.FormatPair(debts[0], debts[1], Usd.Info);
        var amounts = current == proposed
            ? $"{current} under both terms"
            : $"{current} under the current terms and {proposed} under the proposed";
        return $"{filling}{uncapped} The simulated debt is {amounts}.";
    }
}
