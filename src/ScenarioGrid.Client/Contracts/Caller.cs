namespace ScenarioGrid.Client.Contracts;

/// <summary>The permissions of a caller. Each role includes the permissions of the roles before it.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.Role")]
public enum Role
{
    /// <summary>May view the caller's own campaigns.</summary>
    Viewer,

    /// <summary>May submit, cancel, retry and remove the caller's own campaigns.</summary>
    Submitter,

    /// <summary>May view and manage all campaigns, and view the state of the cluster.</summary>
    Operator,
}

/// <summary>The user on whose behalf a request is made.</summary>
/// <param name="Name">
/// The user name, which becomes the owner of submitted work. It has at most 64 characters: letters, digits, '.', '_'
/// and '-'.
/// </param>
/// <param name="Role">The user's permissions.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.Caller")]
[Immutable]
public sealed record Caller([property: Id(0)] string Name, [property: Id(1)] Role Role)
{
    /// <summary>The only user of a grid that is embedded in the CLI process.</summary>
    public static Caller Local { get; } = new("local", Role.Operator);

    /// <summary>True if a monitor of the user makes the request. No HTTP request can set this.</summary>
    [Id(2)]
    public bool IsMonitor { get; init; }
}
