namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The attempts of an agent to get a transaction into each of the blocks of a tick.</summary>
/// <remarks>
/// <para>
/// The attempts are independent. A round is a block in which the attempt succeeds. With n blocks and the probability a
/// per block:
/// </para>
/// <code>
/// probability of a round   1 - (1 - a)^n
/// mean number of rounds    n * a
/// </code>
/// </remarks>
/// <param name="PerBlock">Probability of success in the first block.</param>
/// <param name="Probability">Probability of at least one round.</param>
/// <param name="MeanRounds">Mean number of rounds.</param>
public readonly record struct Attempts(Vec PerBlock, Vec Probability, Vec MeanRounds)
{
    /// <summary>Returns the attempts in one of several equal parts of the tick.</summary>
    public Attempts Divide(int parts)
    {
        if (parts == 1)
        {
            return this;
        }

        var meanRounds = MeanRounds * (1.0 / parts);
        var probability = 1 - LaneMath.Pow(1 - Probability, 1.0 / parts);

        // The probability of a round in the whole tick may have been rounded to 1.
        var fromBlocks = 1 - LaneMath.Pow(1 - PerBlock, meanRounds / PerBlock);
        probability = Vec.Select(Probability < 1, probability, fromBlocks);
        return new Attempts(PerBlock, Vec.Min(probability, meanRounds), meanRounds);
    }

    /// <summary>Returns a whole number of rounds.</summary>
    /// <param name="uniform">A uniform variate.</param>
    /// <remarks>
    /// The number has the mean of the binomial distribution and its probability of being 0. Positive numbers are spread
    /// uniformly, with about the binomial variance.
    /// </remarks>
    public Vec DrawRounds(Vec uniform)
    {
        var mean = MeanRounds / Probability;
        var variance = mean * (1 - PerBlock + MeanRounds - mean);
        var maxWidth = 1 + 2 * Vec.Min(mean - 1, MeanRounds / PerBlock - mean);
        var width = Vec.Max(Vec.Min(Vec.Sqrt(Vec.Max(12 * variance, 1)), maxWidth), 1);
        var rounds = Vec.Floor(mean + 0.5 + width * (uniform / Probability - 0.5));
        return Vec.Where(uniform < Probability, Vec.Max(rounds, 1));
    }

    /// <summary>Returns the probability of a round in this tick that is no later than a rival's first round.</summary>
    public Vec GetProbabilityBefore(in Attempts rival)
    {
        var eitherInBlock = PerBlock + rival.PerBlock * (1 - PerBlock);
        var eitherInTick = Probability + rival.Probability * (1 - Probability);
        var hasRace = (Probability > PerBlock) & (rival.Probability > 0);
        return Vec.Select(hasRace, Vec.Min(PerBlock / eitherInBlock * eitherInTick, Probability), Probability);
    }
}
