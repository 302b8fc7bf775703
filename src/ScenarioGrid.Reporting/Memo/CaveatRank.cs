namespace ScenarioGrid.Reporting.Memo;

/// <summary>The effect of a caveat on the answer of a run, from the largest to the smallest.</summary>
internal enum CaveatRank
{
    /// <summary>The caveat is a reason for the status.</summary>
    Status,

    /// <summary>A simulation gave a materially different result.</summary>
    Contradiction,

    /// <summary>A check that could overturn a pass is incomplete.</summary>
    Unchecked,

    /// <summary>The figures depend on a doubtful input.</summary>
    Input,

    /// <summary>The verdicts stand, but another configuration may be the better choice.</summary>
    Choice,

    /// <summary>A risk lies outside the question that the campaign asks.</summary>
    Scope,

    /// <summary>The caveat only helps to interpret the figures, and is always in the appendix.</summary>
    Background,
}
