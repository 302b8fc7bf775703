namespace ScenarioGrid.Import.Rpc;

/// <summary>The reason for which an import failed.</summary>
public enum ImportFailure
{
    /// <summary>An argument is wrong, or the address does not hold the expected contract.</summary>
    InvalidInput,

    /// <summary>The node did not respond, or kept rejecting a request. A later attempt may succeed.</summary>
    Unreachable,

    /// <summary>The provider rejected the key in the endpoint.</summary>
    NotAllowed,

    /// <summary>The node does not have the block or its state.</summary>
    MissingState,

    /// <summary>The node's answers are malformed, contradict each other or are incomplete.</summary>
    InvalidData,
}

/// <summary>An error that ends an import. Its message never contains the endpoint.</summary>
public sealed class ImportException(ImportFailure failure, string message) : Exception(message)
{
    public ImportFailure Failure { get; } = failure;
}
