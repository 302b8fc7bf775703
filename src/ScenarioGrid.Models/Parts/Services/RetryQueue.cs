namespace ScenarioGrid.Models.Parts.Services;

/// <summary>How long clients wait, and how often they try again.</summary>
public sealed record RetryParameters : PartParameters
{
    /// <summary>Time after which a client gives a try up; the server goes on with it.</summary>
    [Bounds(0.001, 3600)] public Quantity<Second> Timeout { get; init; } = new(1);

    /// <summary>Tries after the first.</summary>
    [Bounds(0, 8, Whole = true)] public Quantity<Count> Retries { get; init; } = new(3);

    /// <summary>Pause before the first try again, doubled for each further one.</summary>
    [Bounds(0.001, 3600)] public Quantity<Second> Backoff { get; init; } = new(0.1);

    /// <summary>Tries again allowed as a share of fresh requests.</summary>
    [Bounds(0, 10)] public Quantity<Fraction> RetryBudget { get; init; } = new(0.1);

    /// <summary>Requests in flight at a server that fails are tried again; otherwise they are gone.</summary>
    public bool RetriesInFlight { get; init; } = true;
}

/// <summary>Tries that failed and come again after a pause that doubles, as far as their budget goes.</summary>
/// <remarks>
/// <code>
/// again_k = pending_k (1 - exp(-h/(timeout + backoff 2^k)))
/// </code>
/// <para>Where tries are counted one by one, they first wait out their time limit, in slots of it. Source of the gain:
/// own derivation; the phenomenon in Bronson et al., "Metastable failures in distributed systems" (2021).</para>
/// </remarks>
public sealed class RetryQueue(RetryParameters p) : Part
{
    /// <summary>Most tries after the first.</summary>
    public const int TriesMost = 8;

    /// <summary>Most slots of a time limit.</summary>
    public const int SlotsMost = 15;

    private const int Pause = SlotsMost + 1, RowsOfTry = Pause + 1;

    /// <summary>Tries that will come again, by their number: those whose clients still wait for the time limit, by the
    /// slot in which they began to, and those that pause.</summary>
    public Lane<Count> Pending { get; } = Lane.State<Count>(0, TriesMost * RowsOfTry);

    /// <summary>Tries again that the budget still allows.</summary>
    public Lane<Count> Budget { get; } = Lane.State<Count>();

    /// <summary>Mean time from a try to the k-th one again: a client finds out, then backs off.</summary>
    public double PauseOf(int again) => p.Timeout + BackoffOf(again);

    private double BackoffOf(int again) => p.Backoff * (1 << again);

    /// <summary>Puts failed tries in line for their next one, as far as the budget goes; where they are counted one by
    /// one, in the slot in which they began to wait.</summary>
    public void Add(int i, int again, Vec failed, int? slot = null)
    {
        var most = again >= p.Retries ? 0 : slot is not null ? Vec.Floor(Budget[i]) : Budget[i];
        var allowed = Vec.Min(failed, most);
        Budget[i] -= allowed;
        Pending[again * RowsOfTry + (slot ?? Pause), i] += allowed;
    }

    /// <summary>Fresh requests earn tries again; a reserve of ten seconds can be saved up.</summary>
    public void Earn(int i, Vec fresh, Vec rate)
    {
        double share = p.RetryBudget;
        Budget[i] = Vec.Min(Budget[i] + share * fresh, Vec.Max(share * rate * 10, 1) + share * fresh);
    }

    /// <summary>Clients who have waited for their time limit pause before they try again.</summary>
    public void Return(int i, int slot)
    {
        for (var again = 0; again < p.Retries; again++)
        {
            Pending[again * RowsOfTry + Pause, i] += Pending[again * RowsOfTry + slot, i];
            Pending[again * RowsOfTry + slot, i] = 0;
        }
    }

    /// <summary>Takes the tries that are due; one by one, they pause after their time limit and come while there is
    /// room, else both are one pause and a share of them comes.</summary>
    /// <returns>All of them.</returns>
    public Vec Take(in Tick tick, int i, int draw, double seconds, Vec room, bool isExact, Span<Vec> due)
    {
        Vec sum = 0;
        for (var again = 0; again < p.Retries; again++)
        {
            ref var pending = ref Pending[again * RowsOfTry + Pause, i];
            due[again] = 0;
            if ((pending > 0).Any)
            {
                var share = -LaneMath.Expm1(-seconds / (isExact ? BackoffOf(again) : PauseOf(again)));
                due[again] = !isExact ? pending * share
                    : Vec.Min(Counts.Binomial(pending, share, tick.Uniform(draw + again, i)), room - sum);
                pending -= due[again];
                sum += due[again];
            }
        }

        return sum;
    }

    /// <summary>All that waits to be tried again, and <paramref name="others"/>.</summary>
    public Vec Backlog(int i, Vec others)
    {
        for (var row = 0; row < p.Retries * RowsOfTry; row++)
        {
            others += Pending[row, i];
        }

        return others;
    }

    /// <summary>Tries that one more try brings because it makes others late, from the fresh requests a second at a
    /// server and the share of tries that time out; from 1 on they do not die out.</summary>
    public Vec Gain(Vec fresh, Vec timeouts)
    {
        Vec slope = 0, power = 1;
        for (var k = 1; k <= p.Retries; k++)
        {
            power *= timeouts;
            slope += k * power;
        }

        return fresh * p.Timeout * slope;
    }
}
