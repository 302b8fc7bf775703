namespace ScenarioGrid.Models.Tests.References;

/// <summary>Runs of successes in independent trials, such as consecutive blocks of one proposer.</summary>
public static class SuccessRuns
{
    /// <summary>
    /// Returns the probability of at least one run of <paramref name="length"/> successes in a number of trials.
    /// </summary>
    /// <param name="share">Probability of success of one trial, in [0, 1].</param>
    /// <param name="length">Length of the run, at least 1.</param>
    /// <param name="trials">Number of trials, at least 0.</param>
    /// <remarks>
    /// The result is exact. It uses a Markov chain on the length of the current run, which grows by 1 with each success
    /// and returns to 0 with each failure.
    /// </remarks>
    public static double Probability(double share, int length, int trials)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(length, 1);
        var state = new double[length];
        state[0] = 1;
        var reached = 0.0;
        for (var trial = 0; trial < trials; trial++)
        {
            var unfinished = 0.0;
            foreach (var weight in state)
            {
                unfinished += weight;
            }

            reached += share * state[length - 1];
            for (var j = length - 1; j > 0; j--)
            {
                state[j] = share * state[j - 1];
            }

            state[0] = (1 - share) * unfinished;
        }

        return reached;
    }

    /// <summary>Returns the mean number of trials until the first run.</summary>
    public static double MeanTrials(double share, int length)
    {
        var power = 1.0;
        for (var i = 0; i < length; i++)
        {
            power *= share;
        }

        return (1 - power) / ((1 - share) * power);
    }
}
