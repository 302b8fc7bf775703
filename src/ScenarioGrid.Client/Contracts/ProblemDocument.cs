namespace ScenarioGrid.Client.Contracts;

/// <summary>The body of every error response (RFC 9457).</summary>
/// <param name="Code">The text form of a <see cref="GridErrorCode"/>. Later versions may add codes.</param>
/// <param name="Title">The reason phrase of the HTTP status.</param>
/// <param name="Status">The HTTP status code.</param>
/// <param name="Detail">A description of the error and its remedy.</param>
public sealed record ProblemDocument(string Code, string Title, int Status, string Detail) : ApiDocument;
