using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The loss that anyone could inflict on a lender or an exchange at a profit, because an oracle is wrong.
/// </summary>
/// <remarks>
/// <code>
/// free credit = lendable within the caps * max(1 - market price / (LTV * oracle price), 0)
/// </code>
/// <para>
/// The market price is the highest of the last five minutes, or the lowest for a debt. An error of the oracle then
/// counts at once, and a healthy feed that is seconds behind an instant fall does not. The attacker's price impact is
/// ignored, so the amount is an upper bound.
/// </para>
/// <para>
/// The lender also loses the bonus for liquidating the attacker's collateral. That counts up to the free credit itself
/// (assumed), because price impact keeps an attacker from borrowing everything for a small gain.
/// </para>
/// <para>
/// The checks of a pass add it to the peak of the bad debt. While <see cref="Scope"/> is null it does not count, and
/// no other member may be called. Credit that a staged attack can take is left to that attack.
/// </para>
/// </remarks>
/// <param name="oracleSlots">The slots of the oracles, in the order in which the methods number them.</param>
public sealed class FreeCredit(params IReadOnlyList<string> oracleSlots) : Part
{
    /// <summary>The number of values of <see cref="CreditFact"/>.</summary>
    public const int Facts = (int)CreditFact.StuckUntil + 1;

    /// <summary>The present minute and the five before it (assumed).</summary>
    private const int Minutes = 6;

    /// <summary>The ticks that a staged borrower needs to buy, pledge and borrow. A real one needs a block.</summary>
    private const int BorrowerTicks = 3;

    // The rows of the record. The facts are followed by those of a gap that a staged borrower may yet take.
    private const int Pending = Facts;
    private const int PendingTotal = Pending + (int)CreditFact.IsStaged + 1;
    private const int GapTicks = PendingTotal + 1;
    private const int GapOnset = GapTicks + 1;
    private const int IsBorrowed = GapOnset + 1;
    private const int IsMispriced = IsBorrowed + 1;
    private const int FirstPrice = IsMispriced + 1;

    private static readonly ConcurrentDictionary<Type, PropertyInfo[]?> Paths = [];

    /// <summary>True if the last loss that was counted has been passed to <see cref="Raise"/>.</summary>
    private bool _isSettled;

    private bool _hasRaised;

    /// <summary>Number of staged attacks that borrow whenever that pays.</summary>
    public Lane<Count> StagedBorrowers { get; } = Lane.Inbox<Count>();

    /// <summary>Number of staged attacks that are moving the oracle.</summary>
    public Lane<Count> StagedManipulators { get; } = Lane.Inbox<Count>();

    /// <summary>The largest free credit and the recent market prices. Only the checks of a pass fill it.</summary>
    public Lane<Number> CreditRecord { get; } = Lane.State<Number>();

    /// <summary>The slots of the oracles.</summary>
    public IReadOnlyList<string> OracleSlots => oracleSlots;

    /// <summary>What the campaign accepts, or null if free credit does not count in this simulation.</summary>
    public CreditScope? Scope { get; private set; }

    /// <summary>True if every simulation of the component so far would have been the same without a scope.</summary>
    /// <remarks>It only saves simulations. It is false for a component that does not use <see cref="Raise"/>.</remarks>
    public bool HadNoEffect => _isSettled && !_hasRaised;

    /// <summary>Returns true if a kind of component has this part.</summary>
    public static bool IsPartOf(Type component) => FindPath(component) is not null;

    /// <summary>Returns the part of a component, or null.</summary>
    public static FreeCredit? Find(Component component) => (FreeCredit?)FindPath(component.GetType())
        ?.Aggregate((object?)component, (owner, property) => property.GetValue(owner));

    /// <summary>Makes free credit count. The engine calls this before the lanes have memory.</summary>
    public void Enable(CreditScope scope)
    {
        Scope = scope;
        CreditRecord.DeferRows(() => FirstPrice + 2 * Minutes * oracleSlots.Count);
    }

    /// <summary>Returns a figure for every path.</summary>
    public ReadOnlySpan<double> Read(CreditFact fact) => CreditRecord.Row((int)fact);

    /// <summary>Records the initial price of the market that an oracle should follow.</summary>
    public void Start(int oracle, Vec marketPrice, int i)
    {
        for (var row = GetFirstRow(oracle); row < GetFirstRow(oracle + 1); row++)
        {
            CreditRecord[row, i] = marketPrice;
        }
    }

    /// <summary>Records that market's price in a tick. Call it in every tick, before the other methods.</summary>
    public void Observe(in Tick tick, int oracle, Vec marketPrice, int i)
    {
        var minute = (long)Math.Ceiling(tick.End / TimeSpan.SecondsPerMinute);
        var opened = Math.Min(minute - (long)Math.Ceiling(tick.Start / TimeSpan.SecondsPerMinute), Minutes);
        for (var age = 0; age < Math.Max(opened, 1); age++)
        {
            var row = GetFirstRow(oracle) + 2 * (int)((minute - age) % Minutes);
            CreditRecord[row, i] = opened > 0 ? marketPrice : Vec.Min(CreditRecord[row, i], marketPrice);
            CreditRecord[row + 1, i] = opened > 0 ? marketPrice : Vec.Max(CreditRecord[row + 1, i], marketPrice);
        }
    }

    /// <summary>Returns the lowest and the highest market price of the last five minutes.</summary>
    public (Vec Low, Vec High) GetRange(int oracle, int i)
    {
        Vec low = double.PositiveInfinity;
        var high = Vec.Zero;
        for (var row = GetFirstRow(oracle); row < GetFirstRow(oracle + 1); row += 2)
        {
            low = Vec.Min(low, CreditRecord[row, i]);
            high = Vec.Max(high, CreditRecord[row + 1, i]);
        }

        return (low, high);
    }

    /// <summary>Counts the free credit of a lender with one collateral, and returns the loss including it.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="price">The collateral's price at the oracle and in the market.</param>
    /// <param name="offer">The loan-to-value ratio, and the dollars that can be borrowed within the caps.</param>
    /// <param name="bonus">The liquidation bonus, as a share of the repaid debt.</param>
    /// <param name="loss">The bad debt of the simulated loans in dollars, at market prices.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec CountLoans(
        in Tick tick, (Vec Oracle, Vec Market) price, (Vec LoanToValue, Vec Lendable) offer, double bonus,
        Vec loss, int i)
    {
        Observe(tick, oracle: 0, price.Market, i);
        var loanPerToken = offer.LoanToValue * price.Oracle;
        var hasGap = loanPerToken > price.Market;
        var amount = hasGap.Any ? Vec.Where(hasGap, offer.Lendable * (1 - GetRange(0, i).High / loanPerToken)) : 0;
        var all = new CreditOffer(amount, Oracle: 0, price.Oracle / price.Market, Asset: -1)
        {
            Bonus = (offer.Lendable - amount) * (bonus / (1 + bonus)),
        };
        var isStaged = FindStaged(tick, hasGap, i);
        return Count(all with { Loss = Vec.Where(!isStaged, amount) }, all, loss, i);
    }

    /// <summary>Returns the paths on which a staged attack covers the gap. Call it once in every tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="hasGap">The paths on which the attack's token gives a profit at this tick's prices.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Mask FindStaged(in Tick tick, Mask hasGap, int i)
    {
        // A borrower who is active at the horizon stays so, and a manipulator answers for the whole gap that it opens.
        var goesOn = (CreditRecord[IsBorrowed, i] > 0) & (tick.Start >= Scope!.EndOfScenario);
        var isBorrowed = (StagedBorrowers[i] > 0) | goesOn;
        var isMispriced = (StagedManipulators[i] > 0) | (hasGap & (CreditRecord[IsMispriced, i] > 0));
        CreditRecord[IsBorrowed, i] = isBorrowed.ToIndicator();
        CreditRecord[IsMispriced, i] = isMispriced.ToIndicator();
        CreditRecord[GapTicks, i] = Vec.Where(hasGap, CreditRecord[GapTicks, i] + 1);
        CreditRecord[GapOnset, i] = Vec.Select(CreditRecord[GapTicks, i] > 1, CreditRecord[GapOnset, i], tick.Start);
        return isBorrowed | isMispriced;
    }

    /// <summary>Returns the paths on which a staged borrower may be too slow for the present gap.</summary>
    /// <remarks>Such a gap counts once it has closed. A budget or a speed that is not stated proves nothing.</remarks>
    public Mask IsDoubtful(int i) => (CreditRecord[IsBorrowed, i] > CreditRecord[IsMispriced, i])
        & (CreditRecord[GapTicks, i] > 0) & ((CreditRecord[GapTicks, i] < BorrowerTicks) | !Scope!.StatesResources);

    /// <summary>Counts the free credit of a tick, and returns the loss including it.</summary>
    /// <param name="unstaged">The credit that no staged attack covers.</param>
    /// <param name="all">All credit. It is read only on the paths of <see cref="IsDoubtful"/>.</param>
    /// <param name="loss">The simulated bad debt in dollars, at market prices.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec Count(in CreditOffer unstaged, in CreditOffer all, Vec loss, int i)
    {
        _isSettled = false;
        var amount = Vec.Max(unstaged.Loss - Scope!.AcceptedLoss, 0);
        Store(first: 0, amount > CreditRecord[(int)CreditFact.Loss, i], unstaged with { Loss = amount }, i);

        ref var pendingTotal = ref CreditRecord[PendingTotal, i];
        var missedTotal = Vec.Where(!(CreditRecord[GapTicks, i] > 0), pendingTotal);
        var isLargest = (missedTotal > 0) & (CreditRecord[Pending, i] > CreditRecord[(int)CreditFact.Loss, i]);
        for (var fact = 0; fact <= (int)CreditFact.IsStaged && isLargest.Any; fact++)
        {
            CreditRecord[fact, i] = Vec.Select(isLargest, CreditRecord[Pending + fact, i], CreditRecord[fact, i]);
        }

        var isDoubtful = IsDoubtful(i);
        var doubted = all.Loss - Scope.AcceptedLoss;
        var doubtedTotal = loss + doubted + Vec.Min(all.Bonus, doubted);
        var grows = isDoubtful & (doubted > 0) & (doubtedTotal > pendingTotal);
        Store(Pending, grows, all with { Loss = doubted }, i);
        pendingTotal = Vec.Select(grows, doubtedTotal, Vec.Where(isDoubtful, pendingTotal));
        return Vec.Max(loss + amount + Vec.Where(amount > 0, Vec.Min(unstaged.Bonus, amount)), missedTotal);
    }

    /// <summary>Includes a counted loss in the peak bad debt. Free credit must change nothing else.</summary>
    public void Raise(Lane<Usd> peak, Vec loss, int i)
    {
        // The bits are compared, because 0 and -0 can give different results.
        ReadOnlySpan<Vec> both = [peak[i], Vec.Max(peak[i], loss)];
        _hasRaised |= !MemoryMarshal.AsBytes(both[..1]).SequenceEqual(MemoryMarshal.AsBytes(both[1..]));
        _isSettled = true;
        peak[i] = both[1];
    }

    /// <summary>Records the paths on which liquidations are stopped or cannot pay in a tick.</summary>
    /// <remarks>The lender's prices then keep moving beyond the horizon.</remarks>
    public void RecordStuck(in Tick tick, Mask isStuck, int i)
    {
        ref var from = ref CreditRecord[(int)CreditFact.StuckFrom, i];
        ref var until = ref CreditRecord[(int)CreditFact.StuckUntil, i];
        from = Vec.Select(isStuck & (until < tick.Start), tick.Start, from);
        until = Vec.Select(isStuck, tick.End, until);
    }

    private static int GetFirstRow(int oracle) => FirstPrice + 2 * Minutes * oracle;

    /// <summary>Returns the properties that lead from a component or a part to this part, or null.</summary>
    private static PropertyInfo[]? FindPath(Type owner) =>
        owner == typeof(FreeCredit) ? [] : Paths.GetOrAdd(owner, SearchParts);

    private static PropertyInfo[]? SearchParts(Type owner) =>
        owner.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property => property.PropertyType.IsAssignableTo(typeof(Part)))
            .Select(PropertyInfo[]? (part) => FindPath(part.PropertyType) is { } rest ? [part, .. rest] : null)
            .FirstOrDefault(path => path is not null);

    private void Store(int first, Mask where, in CreditOffer offer, int i)
    {
        if (where.None)
        {
            return;
        }

        ReadOnlySpan<Vec> facts =
            [offer.Loss, offer.Oracle, offer.Ratio, offer.Asset, CreditRecord[GapOnset, i], first == Pending ? 1 : 0];
        for (var fact = 0; fact < facts.Length; fact++)
        {
            CreditRecord[first + fact, i] = Vec.Select(where, facts[fact], CreditRecord[first + fact, i]);
        }
    }
}
