namespace ScenarioGrid.Client.Contracts;

/// <summary>The only exception type that crosses grain boundaries. It carries an error code and a message.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.GridException")]
public sealed class GridException : Exception
{
    /// <summary>Creates an exception.</summary>
    /// <param name="code">The reason for the error.</param>
    /// <param name="message">A description of the error for the user.</param>
    /// <param name="cell">The cell that failed, or -1 if the error does not concern a particular cell.</param>
    public GridException(GridErrorCode code, string message, long cell = -1)
        : this(code.ToText(), message, cell)
    {
    }

    private GridException(string codeText, string message, long cell)
        : base(message)
    {
        CodeText = codeText;
        Cell = cell;
    }

    /// <summary>The reason for the error.</summary>
    public GridErrorCode Code => GridErrorCodeText.Parse(CodeText);

    /// <summary>
    /// The code as it appears in messages, such as UNKNOWN_CAMPAIGN. It is kept even if this version does not know it.
    /// </summary>
    [Id(0)]
    public string CodeText { get; }

    /// <summary>The cell that failed, or -1 if the error does not concern a particular cell.</summary>
    [Id(1)]
    public long Cell { get; }

    /// <summary>The space that is lacking, if any. It is not sent over HTTP.</summary>
    [Id(2)]
    public Shortage Shortage { get; init; }

    /// <summary>Creates an exception for an error that a cluster reported, whether or not its code is known.</summary>
    public static GridException FromResponse(string codeText, string message) => new(codeText, message, -1);
}
