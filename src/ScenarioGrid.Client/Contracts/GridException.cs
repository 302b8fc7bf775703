namespace ScenarioGrid.Client.Contracts;

/// <summary>The only exception type that crosses grain boundaries. It carries an error code and a message.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.GridException")]
public sealed class GridException : Exception
{
    public GridException(string code, string message, long cell = -1)
        : base(message)
    {
        Code = code;
        Cell = cell;
    }

    /// <summary>
    /// The error code, such as UNKNOWN_CAMPAIGN, CANCELLED, BUSY, INTERNAL or the code of a campaign diagnostic.
    /// </summary>
    [Id(0)]
    public string Code { get; }

    /// <summary>The cell that failed, or -1 if the error does not concern a particular cell.</summary>
    [Id(1)]
    public long Cell { get; }
}
