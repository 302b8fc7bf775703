using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>The terms of several lenders that accept one token, and an attacker's unpaid loans from them.</summary>
/// <remarks>
/// <code>
/// loan per token = borrowLimit * oracle price
/// capacity       = min(supplyRoom, lendable / loan per token)
/// </code>
/// <para>
/// A lender with several assets makes one such offer for each LTV of its modes. A lender grants a loan one tick after
/// the request, and the attacker receives it one tick later.
/// </para>
/// </remarks>
public sealed class LenderOffers : Part
{
    /// <summary>Maximum number of lenders.</summary>
    public const int MaxLenders = 2048;

    /// <summary>The memory for the offers of one step.</summary>
    private Offer[]? _offers;

    /// <summary>Loan-to-value ratio of each lender, or 0 while it is closed or frozen.</summary>
    public LaneList<Fraction> BorrowLimit { get; } = Lane.Inputs<Fraction>("lenders.borrowLimit", fallback: 0);

    /// <summary>Price of the token at each lender's oracle.</summary>
    public LaneList<UsdPerToken> OraclePrice { get; } =
        Lane.Inputs<UsdPerToken>($"lenders/{PledgeSlots.ToOracle}.price", fallback: 0);

    /// <summary>Amount that each lender can lend within its cash and borrow caps.</summary>
    public LaneList<Usd> Lendable { get; } = Lane.Inputs<Usd>("lenders.lendable", fallback: 0);

    /// <summary>Loan-to-value ratio of each tier of a lender's loans, or -1 if it has only one.</summary>
    public LaneList<Fraction> TierLimits { get; } =
        Lane.Inputs<Fraction>("lenders.tierLimits?", fallback: -1, LoanTiers.Count);

    /// <summary>Amount that a lender can lend in each tier.</summary>
    public LaneList<Usd> TierLoans { get; } = Lane.Inputs<Usd>("lenders.tierLoans?", fallback: 0, LoanTiers.Count);

    /// <summary>Tokens that each lender still accepts.</summary>
    public LaneList<Token> SupplyRoom { get; } = Lane.Inputs<Token>("lenders.supplyRoom", fallback: 0);

    /// <summary>Loans that each lender has granted to all attackers in its latest tick.</summary>
    public LaneList<Usd> Granted { get; } = Lane.Inputs<Usd>("lenders.attackBorrowed", fallback: 0);

    /// <summary>Loans that all attackers had requested from each lender in that tick.</summary>
    public LaneList<Usd> TotalRequested { get; } = Lane.Inputs<Usd>("lenders.attackRequested", fallback: 0);

    /// <summary>Tokens pledged to each lender in this tick.</summary>
    [Outflow("base")] public LaneList<Token> Pledge { get; } = Lane.Pushes<Token>("lenders.attackCollateral");

    /// <summary>Loan requested from each lender in this tick.</summary>
    public LaneList<Usd> Request { get; } = Lane.Pushes<Usd>("lenders.attackDebt");

    /// <summary>Loan requested from each lender in the tick before.</summary>
    public LaneList<Usd> PreviousRequest { get; } = Lane.Outputs<Usd>("lenders", Aggregation.None);

    /// <summary>Loan that each lender offers for the tokens pledged in this tick.</summary>
    public LaneList<Usd> NewLoan { get; } = Lane.Outputs<Usd>("lenders", Aggregation.None);

    /// <summary>Sum of those loans so far, whether or not they have arrived.</summary>
    public LaneList<Usd> OfferedLoans { get; } = Lane.Outputs<Usd>("lenders", Aggregation.None);

    /// <summary>Sum of the tokens pledged to each lender, each multiplied by its LTV.</summary>
    public LaneList<Token> BorrowingPower { get; } = Lane.Outputs<Token>("lenders", Aggregation.None);

    /// <summary>Par value of the tokens at each lender when they were pledged.</summary>
    public LaneList<Usd> PostedValue { get; } = Lane.Outputs<Usd>("lenders", Aggregation.None);

    /// <summary>Tokens pledged to each lender so far.</summary>
    [DisplayName("stolen collateral")]
    [Bounds(0)] public LaneList<Token> Posted { get; } = Lane.Outputs<Token>("lenders", Aggregation.Final);

    /// <summary>Amount borrowed from each lender so far, excluding interest.</summary>
    [DisplayName("loans against stolen collateral")] [HasExposure] [Cumulative]
    [Bounds(0)] public LaneList<Usd> Borrowed { get; } = Lane.Outputs<Usd>("lenders", Aggregation.Final);

    /// <summary>Number of lenders.</summary>
    public int Count => BorrowLimit.Count;

    /// <summary>Reserves the memory for the offers, once the number of lenders is known.</summary>
    /// <remarks>An instance that is restored from a checkpoint is not started, so listing reserves it too.</remarks>
    internal Span<Offer> Reserve() => _offers ??= GC.AllocateUninitializedArray<Offer>(Count * LoanTiers.Count);

    /// <summary>Returns the offers that pay at least an amount per token, in the order of the lenders.</summary>
    /// <remarks>A lender's published terms do not include the previous tick's pledge and its loan yet.</remarks>
    internal ReadOnlySpan<Offer> List(Vec minYield, int i)
    {
        var buffer = Reserve();
        var count = 0;
        for (var lender = 0; lender < Count; lender++)
        {
            var room = Vec.Where(BorrowLimit[lender][i] > 0, Vec.Max(SupplyRoom[lender][i] - Pledge[lender][i], 0));
            var inFlight = NewLoan[lender][i];
            var hasTiers = TierLimits[lender][i] >= 0;
            for (var tier = 0; tier < (hasTiers.Any ? LoanTiers.Count : 1) && (room > 0).Any; tier++)
            {
                var limit = Vec.Select(hasTiers, TierLimits[lender][tier, i], BorrowLimit[lender][i]);
                var cash = Vec.Select(hasTiers, TierLoans[lender][tier, i], tier == 0 ? Lendable[lender][i] : 0);
                var perToken = limit * OraclePrice[lender][i];
                var isWanted = (perToken > 0) & (perToken >= minYield) & (cash > inFlight);
                var capacity = Vec.Where(isWanted, Vec.Min(room, (cash - inFlight) / perToken));
                inFlight = Vec.Max(inFlight - cash, 0);
                room -= capacity;
                if ((capacity > 0).Any)
                {
                    buffer[count++] = new Offer(lender, perToken, capacity);
                }
            }
        }

        return buffer[..count];
    }

    /// <summary>Receives the loans that the lenders have granted, and returns their sum.</summary>
    public Vec Receive(int i)
    {
        var total = Vec.Zero;
        for (var lender = 0; lender < Count; lender++)
        {
            var requested = PreviousRequest[lender][i];
            var share = OrderFill.Share(requested, TotalRequested[lender][i]);
            var received = Vec.Clamp(Granted[lender][i] * share, 0, requested);
            Borrowed[lender][i] += received;
            total += received;
        }

        return total;
    }

    /// <summary>Starts a tick's requests with whatever more the earlier pledges support.</summary>
    public void Renew(int i)
    {
        for (var lender = 0; lender < Count; lender++)
        {
            var limit = Vec.Where(BorrowLimit[lender][i] > 0, BorrowingPower[lender][i] * OraclePrice[lender][i]);
            var cash = Vec.Max(Lendable[lender][i] - Request[lender][i], 0);
            PreviousRequest[lender][i] = Request[lender][i];
            Request[lender][i] = Vec.Clamp(limit - Borrowed[lender][i] - PreviousRequest[lender][i], 0, cash);
            Pledge[lender][i] = 0;
            NewLoan[lender][i] = 0;
        }
    }

    /// <summary>Pledges tokens under an offer, and requests its loan.</summary>
    /// <remarks>New tokens can go into a new account, so earlier debt does not reduce the loan against them.</remarks>
    internal void Accept(in Offer offer, Vec tokens, Vec parPrice, int i)
    {
        var lender = offer.Lender;
        var loan = tokens * offer.Yield;
        Pledge[lender][i] += tokens;
        Posted[lender][i] += tokens;
        PostedValue[lender][i] += tokens * parPrice;
        BorrowingPower[lender][i] += Vec.Where(tokens > 0, loan / OraclePrice[lender][i]);
        Request[lender][i] += loan;
        NewLoan[lender][i] += loan;
        OfferedLoans[lender][i] += loan;
    }

    /// <summary>Returns the sum of each lender's loans in excess of a share of its collateral's par value.</summary>
    public Vec GetShortfall(Vec backing, int i)
    {
        var total = Vec.Zero;
        for (var lender = 0; lender < Count; lender++)
        {
            // Loans in flight count as granted, because their collateral has been counted too.
            var debt = Vec.Max(Borrowed[lender][i], OfferedLoans[lender][i]);
            total += Vec.Max(debt - PostedValue[lender][i] * backing, 0);
        }

        return total;
    }

    /// <summary>A lender's loan per token at one LTV, and the tokens that it accepts on these terms.</summary>
    internal readonly record struct Offer(int Lender, Vec Yield, Vec Capacity);
}
