using System.Globalization;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The keys under which data is kept in the job store.</summary>
public static class StoreKeys
{
    /// <summary>Set of all campaigns.</summary>
    public const string Campaigns = "campaigns";

    /// <summary>Set of active campaigns: those that are running or being audited.</summary>
    public const string Active = "active";

    /// <summary>
    /// A value that changes whenever a campaign or a retry is admitted. It lets a submission detect that
    /// other work was admitted after the limits were checked.
    /// </summary>
    public const string Admission = "admission";

    /// <summary>Time at which the store last lost data. The key is absent if it never has.</summary>
    public const string DataLoss = "loss";

    /// <summary>A record whose version all silos keep advancing. A lower version reveals a rollback.</summary>
    public const string Watermark = "watermark";

    /// <summary>The key with which all silos sign login cookies.</summary>
    public const string LoginKey = "login-key";

    /// <summary>The recent logouts of browsers, whose cookies no silo may accept.</summary>
    public const string Logouts = "logouts";

    /// <summary>Set of faulty silos, which were found to return wrong results.</summary>
    public const string FaultySilos = "wrong";

    /// <summary>A key that never has a record. A change that deletes it only applies its effects.</summary>
    public const string NoRecord = "none";

    /// <summary>The set of owners who have uploaded a table.</summary>
    public const string TableOwners = "table-owners";

    /// <summary>Marker that exists while a silo is asked to drain and shut down.</summary>
    public static string Drain(string silo) => $"drain/{silo}";

    /// <summary>Record whose version is the last number given to a campaign name.</summary>
    public static string Number(string name) => $"number/{name}";

    /// <summary>Id of the campaign that was accepted with a given content hash.</summary>
    public static string Accepted(string contentHash) => $"accepted/{contentHash}";

    /// <summary>The index of an owner's tables.</summary>
    public static string Tables(string owner) => $"tables/{owner}";

    /// <summary>The chunk of an owner's table that starts at an offset.</summary>
    public static string TableChunk(string owner, string hash, int offset) =>
        $"tables/{owner}/{hash}/" + offset.ToString(CultureInfo.InvariantCulture);

    public static string Campaign(string id) => $"c/{id}";

    /// <summary>The submission of a campaign.</summary>
    public static string Submission(string id) => $"c/{id}/submission";

    /// <summary>The evidence for the decision of a completed campaign, or the report of a reverse stress test.
    /// </summary>
    public static string Decision(string id) => $"c/{id}/decision";

    /// <summary>The names of a campaign's results and, once it has completed, its reports.</summary>
    public static string Record(string id) => $"c/{id}/record";

    /// <summary>The chart library with a checksum, which the stored pages of one release share.</summary>
    public static string Library(string checksum) => $"library/{checksum}";

    /// <summary>The stress map of a completed campaign.</summary>
    public static string Map(string id) => $"c/{id}/map";

    /// <summary>List of the divided cells, and of the size of the ranges into which each case was divided.</summary>
    public static string Division(string id) => $"c/{id}/division";

    /// <summary>Set of the requests of the ranges of divided cells, which a replica may need.</summary>
    public static string Replicas(string id) => $"c/{id}/replicas";

    /// <summary>Set of the hashes of the campaigns that a search has derived from its own.</summary>
    public static string Variants(string id) => $"c/{id}/variants";

    /// <summary>The text of one of the <see cref="Variants"/>.</summary>
    public static string Variant(string id, string hash) => $"c/{id}/v/{hash}";

    /// <summary>The values of a cell's paths that an earlier version has stored. They are only deleted.</summary>
    public static string Paths(string id, long cell) => $"c/{id}/p/" + cell.ToString(CultureInfo.InvariantCulture);

    public static string Counters(string id) => $"c/{id}/counters";

    /// <summary>The record that fences the coordinators of a campaign.</summary>
    public static string Head(string id) => $"c/{id}/head";

    /// <summary>Set of the keys of a campaign's stored cases.</summary>
    public static string Cases(string id) => $"c/{id}/cases";

    public static string Log(string id) => $"c/{id}/log";

    /// <summary>Results that differ from stored ones.</summary>
    public static string Conflicts(string id) => $"c/{id}/conflicts";

    public static string Shard(string id, long shard) => $"c/{id}/s/" + shard.ToString(CultureInfo.InvariantCulture);

    public static string Results(string id, long shard) =>
        $"c/{id}/r/" + shard.ToString(CultureInfo.InvariantCulture);
}
