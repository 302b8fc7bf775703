using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The test of whether a run is evidence about one change.</summary>
/// <remarks>
/// A change must affect an exact or simulated figure, unless the proposal meets its limits and the change is tighter
/// or a filled bound. One that allows more credit must also reach the limits: the new loans must be simulated, or an
/// exact figure that has a limit must show them. Any other bound that is loosened must be reached in some case, or
/// worsen such a figure. A change that raises an annual loss must use the headroom of a limit. One that makes
/// borrowing cheaper must worsen a limited figure, or change a utilisation while the withdrawal queue has a limit.
/// </remarks>
internal sealed class ChangeEffect(Campaign campaign, SettingChange change, PairedCases cases)
{
    /// <summary>The time that borrowers need to react to a rate, in years (assumed: 30 days).</summary>
    private const double ReactionTime = 30 / 365.0;

    /// <summary>The change of a utilisation that exceeds the effect of a few days' interest (assumed).</summary>
    private const double MinUtilisationChange = 0.001;

    private readonly HashSet<int> _limited =
        [.. campaign.Limits.SelectMany(campaign.GetTerms)];

    private readonly List<FigureShift> _figures = FigureShift.ListForChange(cases, change);

    /// <summary>True if the changed configuration meets its limits.</summary>
    public bool MeetsLimits { get; init; }

    private BookReserves? Reserves => change.GetBook(change.Proposed) is { } book ? BookReserves.Get(book) : null;

    /// <summary>The reserve whose term changes, under the proposed terms, or null.</summary>
    private Reserve? Reserve => change.Setting?.Asset is { } asset ? Reserves![asset] : null;

    /// <summary>Returns the reason why the change is not tested, or null if it is.</summary>
    /// <param name="all">All changes of the proposal.</param>
    public UntestedChange? FindGap(List<SettingChange> all) =>
        FindReason(all) is { } reason ? new UntestedChange(change.Index, reason) : null;

    private UntestedReason? FindReason(List<SettingChange> all)
    {
        if (IsImplied())
        {
            return null;
        }

        if (change.Setting is { IsRate: true } && LiquidatesByInterest())
        {
            return UntestedReason.Interest;
        }

        if (LowersBorrowRate() && !WorsensLimitedRate() && !TestsLiquidity())
        {
            return UntestedReason.Withdrawals;
        }

        if (RaisesUnseenLoss())
        {
            return UntestedReason.AnnualLoss;
        }

        if (change is { IsBound: true, IsOfLender: false } && WorsensLimitedFigure())
        {
            return null;
        }

        if (change.ReplacesLimiter)
        {
            return MovesSimulation(ShowsLoss) ? null : UntestedReason.BoundNotReached;
        }

        if (!change.Loosens || OnlyAdmitsDeposits())
        {
            return RequireEffect();
        }

        if (LeavesNoCap())
        {
            return UntestedReason.NoCap;
        }

        if (change is { IsOfLender: true, Term: not null })
        {
            return FindGapInCredit(all);
        }

        if (change is { IsBound: true, IsTakenUp: not true })
        {
            return IsReached() ? null : UntestedReason.BoundNotReached;
        }

        return change.IsTakenUp == false ? UntestedReason.FixedPositions : RequireEffect();
    }

    /// <summary>Returns the reason why the further credit that a lender allows is not tested, or null.</summary>
    private UntestedReason? FindGapInCredit(List<SettingChange> all)
    {
        if (change.IsTakenUp != true && RelievesPositions())
        {
            return UntestedReason.FixedPositions;
        }

        if (all.Exists(IsFollowed) || WorsensLimitedFigure() || SimulatesNewLoans())
        {
            return null;
        }

        var mayAllowLoans = change.GetBook(change.Current) is null || HasEffect();
        return mayAllowLoans ? UntestedReason.NewLoans : UntestedReason.NoEffect;
    }

    private UntestedReason? RequireEffect()
    {
        var isFullySimulated = change.Tightens || change is { IsBound: true, IsTakenUp: true };
        return (MeetsLimits && isFullySimulated) || HasEffect() ? null : UntestedReason.NoEffect;
    }

    /// <summary>Returns true if some case reaches the proposed bound, so that a looser one changes a loss.</summary>
    private bool IsReached()
    {
        var measures = Enumerable.Range(0, campaign.Measures.Count);
        foreach (var inCase in cases.All)
        {
            var pair = cases.Run(change.HoldOthers(inCase, change.Proposed), change.Proposed, change.LoosenFurther());
            if (pair is [{ Error: null } proposed, { Error: null } looser]
                && measures.Any(measure => ShowsLoss(proposed, looser, measure)))
            {
                return true;
            }
        }

        return false;
    }

    private bool ShowsLoss(CellResult before, CellResult after, int index) =>
        campaign.Measures[index] is { IsSum: false, Port.HasExposure: true } && cases.Differs(before, after, index);

    /// <summary>Returns true if another change has the same result, as a first borrow cap enables loans.</summary>
    private bool IsImplied()
    {
        double? GetValue(double[] settings) => change.Setting?.GetValue(change.GetBook(settings)!);
        var proposed = GetValue(change.Proposed);
        return proposed != GetValue(change.Current) && proposed == GetValue(change.Reverted);
    }

    private bool LowersBorrowRate() => (change.Setting?.Term ?? change.Term) switch
    {
        BookTerm.RateKink => change.Increase > 0,
        BookTerm.RateBase or BookTerm.RateSlope or BookTerm.RateSlopeHigh => change.Increase < 0,
        _ => false,
    };

    private bool WorsensLimitedRate() => campaign.Limits.Any(limit => _figures.Exists(shift => shift.Worsens(limit)));

    /// <summary>Returns true if the withdrawal queue has a limit, and the proposal changes the cash.</summary>
    private bool TestsLiquidity()
    {
        List<int> Find(string port) =>
            [.. cases.Campaign.Measures.Index().Where(m => IsOfLender(m.Item, port)).Select(m => m.Index)];
        var queues = Find(WellKnownNames.Ports.WithdrawalQueue).FindAll(_limited.Contains);
        var utilisations = Find(WellKnownNames.Ports.Utilisation);
        bool Differs(CellResult before, CellResult after) => queues.Exists(queue => cases.Differs(before, after, queue))
            || utilisations.Exists(measure => Math.Abs(cases.GetRise(before, after, measure)) > MinUtilisationChange);

        var pairs = cases.All.Select(
            inCase => cases.Run(inCase with { MeasuresOnlyCriteria = false }, change.Current, change.Proposed));
        return queues.Count > 0 && pairs.Any(pair => pair.All(run => run.Error is null) && Differs(pair[0], pair[1]));
    }

    /// <summary>Returns true for a measure of the changed lender, or of one of its reserves.</summary>
    private bool IsOfLender(MeasureSpec measure, string port) => !measure.IsSum && change.IsInstanceOf(measure)
        && measure.Port.Name.Split('.')[0].EndsWith(port, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns true if the higher interest on the asset soon makes material debt liquidatable.</summary>
    private bool LiquidatesByInterest()
    {
        var today = BookReserves.Get(change.GetBook(change.Current)!);
        var book = Reserves!.Book;
        var asset = Reserve!.Index;
        var increase = ReserveFigure.BorrowRate.Compute(Reserves, Reserve)
            - ReserveFigure.BorrowRate.Compute(today, today.All[asset]) ?? 0;
        Holding Accrue(Holding h) =>
            h.Asset == asset ? h with { Borrowed = h.Borrowed * (1 + increase * ReactionTime) } : h;

        var later = book.Accounts.Select(account => account with { Holdings = [.. account.Holdings.Select(Accrue)] });
        var liquidatable = ForcedLiquidations.Compute(book, book with { Accounts = [.. later] }).Debt;
        return liquidatable > RiskReductionStep.MaxLiquidatableShare * today.All.Sum(r => r.Borrowed * r.Asset.Price);
    }

    /// <summary>Returns true if the change affects an exact or simulated figure.</summary>
    public bool HasEffect() =>
        GetBooks().Any(MovesBook) || _figures.Exists(shift => shift.HasEffect()) || MovesSimulation(IsResponse);

    private static bool MovesBook((PositionBook Before, PositionBook After) books)
    {
        var comparison = new BookComparison(books.Before, books.After);
        return comparison.Figures.Any(figure => figure.Differs) || comparison.ForcedLiquidations.Debt > 0
            || comparison.Assets.SelectMany(comparison.FindChangedLtvs).Any()
            || !comparison.Current.Modes.Select(BookReserves.GetDebtRoom)
                .SequenceEqual(comparison.Proposed.Modes.Select(BookReserves.GetDebtRoom));
    }

    /// <summary>Returns true for the supply cap of an open reserve that neither backs nor bounds loans.</summary>
    private bool OnlyAdmitsDeposits() => change.Term == BookTerm.SupplyCap
        && Reserve is { Asset.IsFrozen: false } reserve && !Reserves!.GetOpenModes(reserve.Index).Any()
        && !BookReserves.Get(change.GetBook(change.Reverted)!).IsDebtBoundBySupplyCap(reserve.Index);

    private bool LeavesNoCap() => change.Term switch
    {
        // Without a borrow cap, loans are filled up to the supply cap.
        BookTerm.BorrowCap when Reserve?.SupplyRoom < Quantity.None => false,
        BookTerm.Frozen => Reserve is { SupplyRoom: Quantity.None } r && Reserves!.GetOpenModes(r.Index).Any(),
        _ => change.IsBound && change.Proposed[change.Index] is Quantity.None,
    };

    /// <summary>Returns true if the change moves today's positions further from liquidation.</summary>
    private bool RelievesPositions()
    {
        if (change.GetBook(change.Reverted) is not { } before)
        {
            return change.Term == BookTerm.LiquidationThreshold;
        }

        var after = change.GetBook(change.Proposed)!;
        var prices = before.GetPrices();
        return before.Accounts.Zip(after.Accounts).Where(account => account.First.HasDebt).Any(account =>
            after.Evaluate(account.Second, prices).LiquidationLimit
            > before.Evaluate(account.First, prices).LiquidationLimit);
    }

    /// <summary>Returns true if this is an LTV that rises no more than its threshold, which then tests both.</summary>
    private bool IsFollowed(SettingChange other)
    {
        var hasSameSubject = other.Instance == change.Instance && other.Setting?.Asset == change.Setting?.Asset
            && other.Setting?.Mode == change.Setting?.Mode;
        return change is { Term: BookTerm.Ltv, Increase: > 0 } && change.Current[change.Index] > 0
            && other is { Term: BookTerm.LiquidationThreshold, Loosens: true } && hasSameSubject
            && (change.Increase < other.Increase || Axis.IsSame(change.Increase, other.Increase));
    }

    /// <remarks>A lower limit on a lender's figure, such as the use of a cap, does not bound its loans.</remarks>
    private bool WorsensLimitedFigure() => campaign.Limits.Where(limit => limit.IsUpper || !change.IsOfLender)
        .Any(limit => _figures.Exists(shift => shift.Worsens(limit)));

    /// <summary>Returns true if the change and its proposal raise an annual loss, and no limit shows it.</summary>
    private bool RaisesUnseenLoss() => _figures.Exists(shift => shift.RaisesUnlimitedLoss())
        && FigureShift.ListForProposal(cases, change).Any(shift => shift.RaisesUnlimitedLoss())
        && !_figures.Exists(shift => shift.UsesHeadroom());

    private bool SimulatesNewLoans() =>
        (!change.IsCap || campaign.IsFilledCap(change.Axis)) && MovesSimulation(ShowsLoans);

    /// <summary>Returns true if a measure differs that is a loss, the size of the book or part of an attack.</summary>
    private bool ShowsLoans(CellResult before, CellResult after, int index)
    {
        var measure = campaign.Measures[index];
        var isRelevant = measure.Port is { IsLossOrForcedTransfer: true } or { IsBookSize: true }
            || campaign.Instances[measure.Instance].Kind.IsAttack;
        return isRelevant && cases.Differs(before, after, index);
    }

    /// <summary>Returns true if a measure differs, and does not merely repeat the parameter.</summary>
    /// <remarks>An output that repeats a parameter belongs to its instance, and moves alike on every path.</remarks>
    private bool IsResponse(CellResult before, CellResult after, int index)
    {
        var measure = campaign.Measures[index];
        return measure.Instance != change.Instance || _limited.Contains(index)
            ? cases.Differs(before, after, index)
            : ShowsLoans(before, after, index) || cases.DiffersInSpread(before, after, index);
    }

    /// <summary>Tries one case after another, so that only a change without an effect needs all of them.</summary>
    private bool MovesSimulation(Func<CellResult, CellResult, int, bool> differs)
    {
        var measures = Enumerable.Range(0, campaign.Measures.Count).Where(index => !campaign.Measures[index].IsSum);
        static bool IsValid(CellResult[] pair) => Array.TrueForAll(pair, result => result.Error is null);
        foreach (var inCase in cases.All)
        {
            CaseRequest[] held =
                [change.HoldOthers(inCase, change.Proposed), change.HoldOthers(inCase, change.Current)];

            // If a constraint forbids reverting the change alone, it acts together with the others.
            var pairs = change.Pairs.Zip(held, (pair, request) => cases.Run(request, pair.Before, pair.After));
            pairs = IsValid(pairs.First()) ? pairs : [cases.Run(inCase, change.Current, change.Proposed)];
            if (pairs.Where(IsValid).Any(pair => measures.Any(index => differs(pair[0], pair[1], index))))
            {
                return true;
            }
        }

        return false;
    }

    private IEnumerable<(PositionBook Before, PositionBook After)> GetBooks() => change.GetBook(change.Current) is null
        ? []
        : change.Pairs.Select(pair => (change.GetBook(pair.Before)!, change.GetBook(pair.After)!));
}
