namespace ScenarioGrid.Models.Formulas.Queueing;

/// <summary>
/// A service time distribution that mixes two Erlang distributions with the same phase rate, to match a given mean and
/// coefficient of variation.
/// </summary>
/// <remarks>
/// <para>
/// The service consists of a random number N of exponential phases, each with the rate E[N], so its mean is 1. Its
/// squared coefficient of variation is v = (Var[N] + E[N]) / E[N]^2. For v up to 1, N is k - 1 or k:
/// </para>
/// <code>
/// k            = ceil(1 / v)
/// P(N = k - 1) = (k * v - sqrt(k * (1 + v) - k^2 * v)) / (1 + v)
/// </code>
/// <para>For v above 1, N is 1 or 1 + extra:</para>
/// <code>
/// c                = v + 1
/// extra            = ceil(4 * c)
/// b                = extra + 3 - 2 * c
/// P(N = 1 + extra) = (b - sqrt(b^2 - 4 * c * (c - 2))) / (2 * c * extra)
/// </code>
/// <para>
/// Source: Tijms, "A first course in stochastic models" (2003), appendix B. The case of v above 1 was derived for this
/// project.
/// </para>
/// </remarks>
internal readonly struct PhaseService
{
    /// <param name="variability">Squared coefficient of variation, at least 0.05.</param>
    public PhaseService(double variability)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(variability, 0.05);
        if (variability <= 1)
        {
            MaxPhases = Math.Ceiling(1 / variability - 1e-9);
            MinPhases = Math.Max(MaxPhases - 1, 1);
            var root = Math.Sqrt(Math.Max(MaxPhases * (1 + variability) - MaxPhases * MaxPhases * variability, 0));
            MaxPhasesProbability = MaxPhases > 1 ? 1 - (MaxPhases * variability - root) / (1 + variability) : 1;
        }
        else
        {
            var c = variability + 1;
            var extra = Math.Ceiling(4 * c);
            MinPhases = 1;
            MaxPhases = 1 + extra;
            var b = extra + 3 - 2 * c;
            MaxPhasesProbability = (b - Math.Sqrt(b * b - 4 * c * (c - 2))) / (2 * c * extra);
        }

        MeanPhases = MinPhases + MaxPhasesProbability * (MaxPhases - MinPhases);
    }

    /// <summary>The smaller number of phases.</summary>
    public double MinPhases { get; }

    /// <summary>The larger number of phases.</summary>
    public double MaxPhases { get; }

    /// <summary>Probability of the larger number of phases.</summary>
    public double MaxPhasesProbability { get; }

    /// <summary>Mean number of phases, which is also the ratio of the phase rate to the service rate.</summary>
    public double MeanPhases { get; }
}
