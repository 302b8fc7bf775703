namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The vaults in each batch of auctions, grouped by their loan-to-value ratio when they were seized.</summary>
/// <remarks>
/// <para>
/// A batch is sold as a whole, but one vault's equity never pays another's debt. At a mean price of P, a group with the
/// collateral C and the debt D settles as follows:
/// </para>
/// <code>
/// loss     max(D - C * P, 0)
/// penalty  clamp(C * P - D, 0, penalty * D)
/// </code>
/// <para>Any further proceeds belong to the owners. The groups are 5 points wide, from 55 % to 115 %.</para>
/// </remarks>
public sealed class AuctionedVaults(int batches) : Part
{
    private const int Groups = 12;
    private const double MinLoanToValue = 0.55;
    private const double GroupWidth = 0.05;

    /// <summary>Vaults of the vector that is being advanced that have not joined a batch yet.</summary>
    private readonly Vec[] _seizedTokens = new Vec[Groups];
    private readonly Vec[] _seizedDebt = new Vec[Groups];

    /// <summary>Collateral of each group of each batch, before any sale.</summary>
    public Lane<Token> GroupTokens { get; } = Lane.State<Token>(0, batches * Groups);

    /// <summary>Debt of each group of each batch, before any sale.</summary>
    public Lane<Usd> GroupDebt { get; } = Lane.State<Usd>(0, batches * Groups);

    /// <summary>Records seized vaults. They must join a batch before the next vector is advanced.</summary>
    public void Seize(Vec tokens, Vec debt, Vec marketPrice)
    {
        var loanToValue = debt / (tokens * marketPrice);
        var isPending = tokens > 0;
        for (var group = 0; isPending.Any; group++)
        {
            var fits = isPending & ((loanToValue < MinLoanToValue + (group + 1) * GroupWidth) | (group == Groups - 1));
            _seizedTokens[group] += Vec.Where(fits, tokens);
            _seizedDebt[group] += Vec.Where(fits, debt);
            isPending &= !fits;
        }
    }

    /// <summary>Moves the seized vaults into a batch on the given paths.</summary>
    public void Join(int batch, Mask joins, int i)
    {
        for (var group = 0; group < Groups; group++)
        {
            GroupTokens[batch * Groups + group, i] += Vec.Where(joins, _seizedTokens[group]);
            GroupDebt[batch * Groups + group, i] += Vec.Where(joins, _seizedDebt[group]);
            _seizedTokens[group] = Vec.Where(!joins, _seizedTokens[group]);
            _seizedDebt[group] = Vec.Where(!joins, _seizedDebt[group]);
        }
    }

    /// <summary>Removes all but a share of a batch's vaults.</summary>
    public void Keep(int batch, Vec share, int i)
    {
        for (var row = batch * Groups; row < (batch + 1) * Groups; row++)
        {
            GroupTokens[row, i] *= share;
            GroupDebt[row, i] *= share;
        }
    }

    /// <summary>Returns the debt that a batch's vaults fail to repay, and the penalties that they pay.</summary>
    /// <param name="batch">Index of the batch.</param>
    /// <param name="excess">All its proceeds less all its debt.</param>
    /// <param name="unsold">Its tokens that are not sold.</param>
    /// <param name="fullPenalty">The penalty on all its debt.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public (Vec Loss, Vec Penalty) Settle(int batch, Vec excess, Vec unsold, Vec fullPenalty, int i)
    {
        var sold = -unsold;
        var debt = Vec.Zero;
        for (var row = batch * Groups; row < (batch + 1) * Groups; row++)
        {
            sold += GroupTokens[row, i];
            debt += GroupDebt[row, i];
        }

        var price = Vec.Where(sold > 0, Vec.Max(debt + excess, 0) / sold);
        var penaltyRate = Vec.Where(debt > 0, Vec.Max(fullPenalty, 0) / debt);
        var loss = Vec.Zero;
        var penalty = Vec.Zero;
        for (var row = batch * Groups; row < (batch + 1) * Groups; row++)
        {
            var equity = GroupTokens[row, i] * price - GroupDebt[row, i];
            loss += Vec.Max(-equity, 0);
            penalty += Vec.Clamp(equity, 0, penaltyRate * GroupDebt[row, i]);
        }

        return (loss, penalty);
    }
}
