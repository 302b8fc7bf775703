namespace ScenarioGrid.Client.Contracts;

/// <summary>The body of every refusal (RFC 9457).</summary>
/// <param name="Code">For programs.</param>
/// <param name="Title">The status in words.</param>
/// <param name="Status">The HTTP status.</param>
/// <param name="Detail">For people: what is wrong and what to do.</param>
public sealed record ProblemDocument(string Code, string Title, int Status, string Detail) : ApiDocument;
