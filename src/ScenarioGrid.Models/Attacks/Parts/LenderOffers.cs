using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>The terms of several lenders that accept one token, and an attacker's unpaid loans from them.</summary>
/// <remarks>
/// <code>
/// loan per token = borrowLimit * oracle price
/// capacity       = min(supplyRoom, lendable / loan per token)
/// </code>
/// <para>A lender grants a loan one tick after the request, and the attacker receives it one tick later.</para>
/// </remarks>
public sealed class LenderOffers : Part
{
    /// <summary>Maximum number of lenders.</summary>
    public const int MaxLenders = 256;

    /// <summary>Loan-to-value ratio of each lender, or 0 while it is closed or frozen.</summary>
    public LaneList<Fraction> BorrowLimit { get; } = Lane.Inputs<Fraction>("lenders.borrowLimit", fallback: 0);

    /// <summary>Price of the token at each lender's oracle.</summary>
    public LaneList<UsdPerToken> OraclePrice { get; } = Lane.Inputs<UsdPerToken>("lenders/oracle.price", fallback: 0);

    /// <summary>Amount that each lender can lend within its cash and borrow caps.</summary>
    public LaneList<Usd> Lendable { get; } = Lane.Inputs<Usd>("lenders.lendable", fallback: 0);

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

    /// <summary>Tokens pledged to each lender so far.</summary>
    [DisplayName("stolen collateral")]
    [Bounds(0)] public LaneList<Token> Posted { get; } = Lane.Outputs<Token>("lenders", Aggregation.Final);

    /// <summary>Amount borrowed from each lender so far, excluding interest.</summary>
    [DisplayName("loans against stolen collateral")] [HasExposure]
    [Bounds(0)] public LaneList<Usd> Borrowed { get; } = Lane.Outputs<Usd>("lenders", Aggregation.Final);

    /// <summary>Number of lenders.</summary>
    public int Count => BorrowLimit.Count;

    /// <summary>Returns the amount that a lender lends per token.</summary>
    public Vec GetLoanPerToken(int lender, int i) => BorrowLimit[lender][i] * OraclePrice[lender][i];

    /// <summary>Returns the further tokens against which a lender would lend.</summary>
    /// <remarks>Its published terms do not include the previous tick's pledge and request yet.</remarks>
    public Vec GetCapacity(int lender, int i)
    {
        var loanPerToken = GetLoanPerToken(lender, i);
        var room = Vec.Max(SupplyRoom[lender][i] - Pledge[lender][i], 0);
        return Vec.Where(loanPerToken > 0, Vec.Min(room, GetCash(lender, i) / loanPerToken));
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

    /// <summary>Pledges tokens and requests the largest possible loan. Call it once per lender and tick.</summary>
    public void Post(int lender, int i, Vec tokens)
    {
        var loanPerToken = GetLoanPerToken(lender, i);
        Pledge[lender][i] = tokens;
        Posted[lender][i] += tokens;
        PreviousRequest[lender][i] = Request[lender][i];

        // New tokens can go into a new account, so earlier debt does not reduce the loan against them.
        var headroom = loanPerToken * Posted[lender][i] - Borrowed[lender][i] - PreviousRequest[lender][i];
        Request[lender][i] = Vec.Clamp(Vec.Max(headroom, loanPerToken * tokens), 0, GetCash(lender, i));
    }

    /// <summary>Returns the sum of each lender's loans in excess of its collateral at a price.</summary>
    public Vec GetShortfall(Vec price, int i)
    {
        var total = Vec.Zero;
        for (var lender = 0; lender < Count; lender++)
        {
            // Requests count as granted, because their collateral has been counted too.
            var debt = Borrowed[lender][i] + PreviousRequest[lender][i] + Request[lender][i];
            total += Vec.Max(debt - Posted[lender][i] * price, 0);
        }

        return total;
    }

    private Vec GetCash(int lender, int i) => Vec.Max(Lendable[lender][i] - Request[lender][i], 0);
}
