namespace ScenarioGrid.Engine.Sharing;

/// <summary>The recent share of blocks in which an instance repeated an earlier computation.</summary>
/// <remarks>
/// The rate is an exponentially weighted mean. It decides whether recording and replaying are worth their cost, and
/// never affects a result. Concurrent updates may therefore overwrite each other.
/// </remarks>
internal sealed class RepetitionRate
{
    /// <summary>The number of blocks over which the mean is taken (assumed).</summary>
    private const int Window = 8;

    /// <summary>Recording costs about a quarter as much as stepping, so one block in five must be replayed.</summary>
    private const double MinRateToRecord = 0.2;

    /// <summary>An attempt to replay that fails costs less than recording (assumed).</summary>
    private const double MinRateToReplay = 0.02;

    private double _rate;
    private int _count;

    public bool IsWorthRecording => _rate >= MinRateToRecord;

    public bool IsWorthReplaying => _rate >= MinRateToReplay;

    /// <summary>Adds the outcome of one block.</summary>
    public void Add(bool isRepetition)
    {
        var count = Math.Min(_count + 1, Window);
        _rate += ((isRepetition ? 1 : 0) - _rate) / count;
        _count = count;
    }
}
