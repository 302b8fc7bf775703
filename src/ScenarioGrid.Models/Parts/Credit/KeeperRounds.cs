namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The blocks of a tick in which keepers act. Each of them is a round with its own block space.</summary>
public readonly struct KeeperRounds
{
    /// <summary>Draws the rounds from keepers' attempts and a uniform variate.</summary>
    public KeeperRounds(in Attempts attempts, Vec uniform)
    {
        var rounds = attempts.DrawRounds(uniform);
        Attempts = attempts;
        Occur = rounds > 0;
        Count = Vec.Max(rounds, 1);
    }

    /// <summary>Keepers' attempts.</summary>
    public Attempts Attempts { get; }

    /// <summary>Paths on which keepers act.</summary>
    public Mask Occur { get; }

    /// <summary>Number of rounds. It is 1 on the paths where keepers do not act.</summary>
    public Vec Count { get; }
}
